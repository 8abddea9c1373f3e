package io.swarmdns.admin.http.pdns;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SharedKeyInfo;
import io.swarmdns.admin.http.ApiFailure;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Call;
import io.swarmdns.admin.http.Fields;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.http.Route.Reach;
import java.io.IOException;
import java.util.Base64;
import java.util.List;

/// The keys of `swarmctl key`.
final class TsigKeyRoutes {

  private TsigKeyRoutes() {}

  static List<Route> routes() {
    return List.of(
        Route.of(
            "GET tsigkeys",
            Reach.EVERYTHING,
            "TSIG keys, without their secrets",
            TsigKeyRoutes::list),
        Route.of(
            "POST tsigkeys 201",
            Reach.EVERYTHING,
            "Makes a key, or takes one",
            TsigKeyRoutes::create),
        Route.of(
            "GET tsigkeys/{id}",
            Reach.EVERYTHING,
            "A key with its secret, which is logged",
            call -> call.reply(json(call.admin().showKey(about(call))))),
        Route.of(
            "PUT tsigkeys/{id}",
            Reach.EVERYTHING,
            "Changes its name, algorithm or secret",
            TsigKeyRoutes::change),
        Route.of(
            "DELETE tsigkeys/{id} 204",
            Reach.EVERYTHING,
            "Deletes one that nothing uses",
            TsigKeyRoutes::delete));
  }

  private static KeyRequest about(Call call) {
    call.swarm().everywhere().catchUp();
    return KeyRequest.newBuilder().setName(ApiNames.ofId(call.part("id")).toString()).build();
  }

  private static void list(Call call) throws IOException {
    call.swarm().everywhere().catchUp();
    call.reply(
        call.admin().listKeys(ListKeysRequest.getDefaultInstance()).getKeysList().stream()
            .map(TsigKeyRoutes::json)
            .toList());
  }

  private static void create(Call call) throws IOException, InterruptedException {
    var fields = call.fields();
    call.swarm().everywhere().catchUp();
    call.reply(
        json(
            put(
                call,
                ApiNames.of(fields.text("name")).toString(),
                fields,
                SharedKeyInfo.getDefaultInstance())));
  }

  private static void change(Call call) throws IOException, InterruptedException {
    var fields = call.fields();
    var before = call.admin().showKey(about(call));
    var name = ApiNames.of(fields.text("name", before.getName())).toString();
    boolean isRenamed = !name.equals(before.getName());
    if (isRenamed && before.getUsesCount() > 0) {
      throw ApiFailure.invalid("the key keeps its name while it is used by " + before.getUses(0));
    }
    var after = put(call, name, fields, before);
    if (isRenamed) {
      call.admin().deleteKey(about(call));
    }
    call.reply(json(after));
  }

  /// @param before has what the client does not say
  private static SharedKeyInfo put(Call call, String name, Fields fields, SharedKeyInfo before) {
    boolean replaces = name.equals(before.getName());
    if (!replaces && call.settings().get(SettingKey.Kind.TSIG_KEY, name).isPresent()) {
      throw new ApiFailure(409, "A TSIG key with the name '" + name + "' already exists");
    }
    var request = PutKeysRequest.newBuilder().setReplace(replaces);
    request
        .addKeysBuilder()
        .setName(name)
        .setAlgorithm(fields.text("algorithm", before.getAlgorithm()))
        .setSecret(
            fields.text("key", "").isEmpty() ? before.getSecret() : secret(fields.text("key")));
    var outcome = call.admin().putKeys(request.build()).getOutcomes(0);
    if (!outcome.getRefused().isEmpty()) {
      throw ApiFailure.invalid(outcome.getRefused());
    }
    return outcome.getKey();
  }

  private static ByteString secret(String text) {
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(text.strip()));
    } catch (IllegalArgumentException _) {
      throw ApiFailure.invalid("the key is not in Base64");
    }
  }

  private static void delete(Call call) throws IOException {
    call.admin().deleteKey(about(call));
    call.done();
  }

  private static Object json(SharedKeyInfo key) {
    return Json.object(
        "algorithm",
        key.getAlgorithm(),
        "id",
        ApiNames.id(key.getName()),
        "key",
        Base64.getEncoder().encodeToString(key.getSecret().toByteArray()),
        "name",
        key.getName().replaceFirst("\\.$", ""),
        "type",
        "TSIGKey");
  }
}
