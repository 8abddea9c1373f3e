package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.ALL;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.tsig.TsigAlgorithm;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SharedKeyInfo;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/// The PowerDNS routes for TSIG keys. These are the same keys that `swarmctl key` manages.
final class TsigKeyRoutes {

  private TsigKeyRoutes() {}

  static List<Route> routes() {
    return Stream.of(
            Route.of(
                "GET tsigkeys",
                ALL,
                "Lists the TSIG keys without their secrets",
                TsigKeyRoutes::list),
            Route.of(
                "POST tsigkeys 201",
                ALL,
                "Creates a TSIG key with a generated or a given secret",
                TsigKeyRoutes::create),
            Route.of(
                "GET tsigkeys/{id}",
                ALL,
                "Returns a TSIG key with its secret, and records the access in the audit log",
                call -> call.reply(json(call.admin().showKey(keyRequest(call))))),
            Route.of(
                "PUT tsigkeys/{id}",
                ALL,
                "Changes the name, algorithm or secret of a TSIG key",
                TsigKeyRoutes::change),
            Route.of(
                "DELETE tsigkeys/{id} 204",
                ALL,
                "Deletes a TSIG key that is not in use",
                TsigKeyRoutes::delete))
        .map(Route::catchingUp)
        .toList();
  }

  private static KeyRequest keyRequest(ApiCall call) {
    var name = ApiNames.ofId(call.pathParameter("id")).toString();
    if (call.settings().get(SettingKey.Kind.TSIG_KEY, name).isEmpty()) {
      throw new ApiException(404, "TSIG key with name '" + withoutDot(name) + "' not found");
    }
    return KeyRequest.newBuilder().setName(name).build();
  }

  private static void list(ApiCall call) throws IOException {
    call.reply(
        call.admin().listKeys(ListKeysRequest.getDefaultInstance()).getKeysList().stream()
            .map(TsigKeyRoutes::json)
            .toList());
  }

  private static void create(ApiCall call) throws IOException, InterruptedException {
    var fields = call.readJson();
    var name = ApiNames.of(fields.text("name")).toString();
    var algorithm = fields.text("algorithm", "");
    if (fields.text("key", "").isEmpty() && isUnknown(algorithm)) {
      throw new ApiException(400, "Invalid TSIG algorithm: " + withoutDot(algorithm));
    }
    call.reply(json(put(call, name, fields, SharedKeyInfo.getDefaultInstance())));
  }

  private static void change(ApiCall call) throws IOException, InterruptedException {
    var fields = call.readJson();
    var before = call.admin().showKey(keyRequest(call));
    var name = ApiNames.of(fields.text("name", before.getName())).toString();
    boolean isRenamed = !name.equals(before.getName());
    if (isRenamed && before.getUsesCount() > 0) {
      throw ApiException.invalid(
          "cannot rename the TSIG key while it is used by " + before.getUses(0));
    }
    var after = put(call, name, fields, before);
    if (isRenamed) {
      call.admin().deleteKey(keyRequest(call));
    }
    call.reply(json(after));
  }

  /// @param before the existing key, which supplies the fields that the request omits
  private static SharedKeyInfo put(
      ApiCall call, String name, JsonFields fields, SharedKeyInfo before) {
    boolean replaces = name.equals(before.getName());
    if (!replaces && call.settings().get(SettingKey.Kind.TSIG_KEY, name).isPresent()) {
      throw new ApiException(
          409, "A TSIG key with the name '" + withoutDot(name) + "' already exists");
    }
    var algorithm = fields.text("algorithm", before.getAlgorithm());
    if (isUnknown(algorithm)) {
      throw ApiException.invalid("Unknown TSIG algorithm: " + withoutDot(algorithm));
    }
    // Unlike PowerDNS, do not repeat the secret in the error.
    var notBase64 =
        before.getName().isEmpty()
            ? "TSIG content cannot be base64-decoded"
            : "Can not base64 decode key content of TSIG key '" + withoutDot(name) + "'";
    var request = PutKeysRequest.newBuilder().setReplace(replaces);
    request
        .addKeysBuilder()
        .setName(name)
        .setAlgorithm(algorithm)
        .setSecret(
            fields.text("key", "").isEmpty()
                ? before.getSecret()
                : secret(fields.text("key"), notBase64));
    var outcome = call.admin().putKeys(request.build()).getOutcomes(0);
    if (!outcome.getRefused().isEmpty()) {
      throw ApiException.invalid(outcome.getRefused());
    }
    return outcome.getKey();
  }

  /// An empty name stands for the default algorithm.
  private static boolean isUnknown(String algorithm) {
    return !algorithm.isEmpty() && TsigAlgorithm.named(algorithm).isEmpty();
  }

  private static String withoutDot(String name) {
    return name.replaceFirst("\\.$", "");
  }

  private static ByteString secret(String text, String error) {
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(text.strip()));
    } catch (IllegalArgumentException _) {
      throw ApiException.invalid(error);
    }
  }

  private static void delete(ApiCall call) throws IOException {
    call.admin().deleteKey(keyRequest(call));
    call.replyEmpty();
  }

  private static Object json(SharedKeyInfo key) {
    return Json.object(
        "algorithm", key.getAlgorithm(),
        "id", ApiNames.id(key.getName()),
        "key", Base64.getEncoder().encodeToString(key.getSecret().toByteArray()),
        "name", withoutDot(key.getName()),
        "type", "TSIGKey");
  }
}
