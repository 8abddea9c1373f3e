package io.swarmdns.ctl.yaml;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The keys of a message in YAML. By default, they are the names of the protobuf fields, with
/// hyphens and without units.
final class YamlKeys {
  /// The fields for which the command line has another word. A field without a word is omitted, and
  /// `*` puts the keys of a nested message in its place.
  private static final String WORDS =
      """
      Grant verbs=allow networks=from trees=below key_name=self key_tree=self-below exception= created_millis=
      View clients=from local_addresses=local position=
      DeclaredKey secret=*
      DeclaredApiKey key=* secret=*
      DeclaredSecret file=secret-file env=secret-env value=
      ApiKey trees=below secret_hash= created_by= created_millis= used_millis= purpose= enrolment=
      ApiKey invited_by= session_expires_millis=
      ZoneDefaults name_servers=ns
      OfferCatalogRequest origin=name
      CatalogTemplateSetting template=*
      CatalogTemplate addresses=from trust=*
      Trust name=tls pin=tls-pin
      SigningPolicySetting policy=*
      SigningPolicy zone_key_days=zsk-days entry_key_days=ksk-days spread_seconds=propagation signal=bootstrap
      AddRecipientRequest recipient=public-key
      DeclaredPool pool=*
      DeclaredSteeringPolicy policy=*
      DeclaredZone protection=*
      DeclaredPrimaries source=*
      FollowPrimariesRequest addresses=from update_keys=forward-updates trust=* origin= must_be_new= group= private=
      FollowPrimariesRequest setup= override=
      PtrSources zones=from
      """;

  private static final Map<Descriptor, Map<String, Key>> KEYS = new ConcurrentHashMap<>();

  private YamlKeys() {}

  /// @param path the fields that lead from the message to the value
  record Key(List<FieldDescriptor> path) {
    FieldDescriptor field() {
      return path.getLast();
    }

    Message.Builder parent(Message.Builder message) {
      var parent = message;
      for (int i = 0; i < path.size() - 1; i++) {
        parent = parent.getFieldBuilder(path.get(i));
      }
      return parent;
    }

    Optional<Object> value(Message message) {
      var parent = message;
      for (int i = 0; i < path.size() - 1; i++) {
        parent = (Message) parent.getField(path.get(i));
      }
      boolean isSet =
          field().isRepeated()
              ? parent.getRepeatedFieldCount(field()) > 0
              : parent.hasField(field());
      return isSet ? Optional.of(parent.getField(field())) : Optional.empty();
    }
  }

  static Map<String, Key> of(Descriptor message) {
    return KEYS.computeIfAbsent(
        message,
        _ -> {
          var keys = new LinkedHashMap<String, Key>();
          add(message, List.of(), keys);
          return keys;
        });
  }

  private static void add(Descriptor message, List<FieldDescriptor> above, Map<String, Key> keys) {
    for (var field : message.getFields()) {
      var word = word(field);
      var path = Stream.concat(above.stream(), Stream.of(field)).toList();
      if (word.equals("*")) {
        add(field.getMessageType(), path, keys);
      } else if (!word.isEmpty()) {
        keys.put(word, new Key(path));
      }
      if (word.equals(GrantWords.ALLOW)) {
        keys.put(GrantWords.DENY, new Key(path));
      }
    }
  }

  private static String word(FieldDescriptor field) {
    return WORDS
        .lines()
        .filter(line -> line.startsWith(field.getContainingType().getName() + " "))
        .flatMap(line -> Stream.of(line.split(" ")))
        .filter(pair -> pair.startsWith(field.getName() + "="))
        .map(pair -> pair.substring(pair.indexOf('=') + 1))
        .findFirst()
        .orElseGet(() -> field.getName().replaceFirst("_(millis|seconds)$", "").replace('_', '-'));
  }
}
