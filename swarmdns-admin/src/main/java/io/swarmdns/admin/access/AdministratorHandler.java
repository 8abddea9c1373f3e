package io.swarmdns.admin.access;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.node.NodeHandler;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.identity.CertificateRequest;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.proto.AdminInfo;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.CreateAdminReply;
import io.swarmdns.proto.CreateAdminRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListAdminsReply;
import io.swarmdns.proto.RevokeAdminRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.util.HexFormat;

/// Creates, lists and revokes administrators. An administrator is a user or a program with its own
/// client certificate and an access level.
public record AdministratorHandler(AdminContext context, IssuerStore issuer) {
  private static final int COUNT_MAX = 1_000;
  private static final int ZONES_MAX = 1_000;

  public CreateAdminReply create(Actor actor, CreateAdminRequest request)
      throws InterruptedException {
    var name = Arguments.name(request.getName());
    if (name.equals(NodePermissions.LOCAL)) {
      throw Arguments.invalid(
          "the name '"
              + name
              + "' is reserved for changes made through a node's Unix socket; choose another name");
    }
    var enrolment = ClusterCa.newEnrolment();
    var policy = policy(request, enrolment);
    // Issue the certificate first, so that an invalid signing request leaves no setting behind.
    var chain = certify(name, enrolment, request.getSigningRequest());
    context.change(actor, now -> createChange(now, name, policy));
    return chain;
  }

  private AdminPolicy.Builder policy(CreateAdminRequest request, String enrolment) {
    var level = request.getLevel();
    if (level == Level.LEVEL_UNSPECIFIED || level == Level.UNRECOGNIZED) {
      throw Arguments.invalid("specify the administrator's level: reader, editor or owner");
    }
    if (request.getZonesCount() > 0 && level != Level.EDITOR) {
      throw Arguments.invalid(
          "only administrators with the level editor can be restricted to zones");
    }
    if (request.getIncludePrivate() && request.getZonesCount() == 0) {
      throw Arguments.invalid(
          "--include-private requires --zone or --view; an administrator without a zone list already has access to all private zones");
    }
    if (request.getZonesCount() > ZONES_MAX) {
      throw Arguments.invalid(
          "too many zones for one administrator: "
              + request.getZonesCount()
              + "; the limit is "
              + ZONES_MAX);
    }
    var policy =
        AdminPolicy.newBuilder()
            .setLevel(level)
            .setIncludePrivate(request.getIncludePrivate())
            .setEnrolment(ByteString.fromHex(enrolment))
            .setKey(key(request.getSigningRequest()))
            .setCreatedMillis(context.clock().notBehind().millis());
    request.getZonesList().forEach(zone -> policy.addZones(Arguments.zone(zone).toString()));
    return policy;
  }

  private static ByteString key(ByteString signingRequest) {
    try {
      return CertifiedKey.hash(CertificateRequest.read(signingRequest.toByteArray()));
    } catch (IdentityException e) {
      throw Arguments.invalid("invalid certificate signing request: " + e.getMessage());
    }
  }

  private CreateAdminReply certify(String name, String enrolment, ByteString signingRequest) {
    var authority = issuer.authority().orElseThrow(this::noIssuer);
    var subject =
        new CertifiedSubject(authority.cluster(), CertifiedSubject.Kind.ADMIN, name, enrolment);
    try {
      var chain = authority.certify(subject, signingRequest.toByteArray());
      return CreateAdminReply.newBuilder()
          .addAllCertificateChain(Certificates.encoded(chain))
          .build();
    } catch (IdentityException e) {
      throw Arguments.invalid("invalid certificate signing request: " + e.getMessage());
    }
  }

  private StatusRuntimeException noIssuer() {
    if (context.nodes().isStandalone(context.node())) {
      return NodeTable.standaloneFailure();
    }
    return Arguments.failedPrecondition(
        "node "
            + context.node()
            + " cannot issue certificates; send the request to a primary node"
            + context.nodes().otherPrimaryHint(context.node(), context.clusterSettings()));
  }

  private static SettingsChange.Builder createChange(
      Settings now, String name, AdminPolicy.Builder policy) {
    if (now.admin(name).isPresent()) {
      throw Arguments.alreadyExists(
          "administrator "
              + name
              + " already exists; revoke that administrator first, or choose another name");
    }
    if (now.all(Kind.ADMIN).size() >= COUNT_MAX) {
      throw Arguments.exhausted(
          "the limit of "
              + COUNT_MAX
              + " administrators has been reached; revoke an unused administrator first");
    }
    policy.setPredecessors(now.revocationCount(name));
    return SettingsChanges.create(SettingsChanges.setting(Kind.ADMIN, name).setAdmin(policy));
  }

  public ListAdminsReply list() {
    var reply = ListAdminsReply.newBuilder();
    for (var setting : context.clusterSettings().all(Kind.ADMIN)) {
      reply.addAdmins(
          AdminInfo.newBuilder()
              .setName(setting.getKey().getName())
              .setLevel(setting.getAdmin().getLevel())
              .addAllZones(setting.getAdmin().getZonesList())
              .setIncludePrivate(setting.getAdmin().getIncludePrivate())
              .setCreatedMillis(setting.getAdmin().getCreatedMillis()));
    }
    return reply.build();
  }

  public Done revoke(Actor actor, RevokeAdminRequest request) throws InterruptedException {
    var name = request.getName();
    return context.change(
        actor,
        now -> {
          var seen = now.get(Kind.ADMIN, name).orElseThrow(() -> unknownAdministrator(name));
          if (!request.getForce() && isLastOwner(now, seen)) {
            throw Arguments.failedPrecondition(
                "cannot revoke "
                    + name
                    + ", the last administrator with the level owner: the cluster"
                    + " could then be managed only through a node's Unix socket."
                    + " Create another owner first, or use --force");
          }
          var enrolment = HexFormat.of().formatHex(seen.getAdmin().getEnrolment().toByteArray());
          var reason = "the administrator was revoked";
          return SettingsChanges.remove(seen)
              .addSet(NodeHandler.revocation(enrolment, name, reason, context.clock()));
        });
  }

  private static RuntimeException unknownAdministrator(String name) {
    return Arguments.notFound(
        Arguments.missingSetting(name, "administrator", "admin list")
            + ". If the person was invited or uses OpenID Connect, revoke the session under"
            + " Access on the web page");
  }

  private static boolean isLastOwner(Settings now, Setting admin) {
    return admin.getAdmin().getLevel() == Level.OWNER
        && now.all(Kind.ADMIN).stream()
            .filter(other -> !other.getKey().equals(admin.getKey()))
            .noneMatch(other -> other.getAdmin().getLevel() == Level.OWNER);
  }
}
