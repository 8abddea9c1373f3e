package io.swarmdns.ctl.apply;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.yaml.SettingsFiles;
import io.swarmdns.ctl.yaml.YamlSchema;
import io.swarmdns.ctl.yaml.YamlWriter;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.ExportSettingsReply;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.StagedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Writes declarations as settings files.
public record SettingsDirectory(Path directory, SecretsOption secrets) {
  public static final Set<String> NAMES =
      Set.of(
          "access.yaml",
          "cluster.yaml",
          "manages.yaml",
          "steering.yaml",
          "transfers.yaml",
          "zones.yaml");

  /// The file is hidden, so that `apply` does not list it as skipped.
  private static final String SCHEMA = ".swarmdns.schema.json";

  private static String fileOf(String key) {
    return switch (key) {
      case "allow-hmac-md5", "keys", "views", "grants", "api-keys" -> "access.yaml";
      case "secondaries", "autoprimaries", "catalogs", "catalog-templates" -> "transfers.yaml";
      case "pools", "policies" -> "steering.yaml";
      case "zones" -> "zones.yaml";
      // In another file, the line would make a run with only that file prune everything else.
      case "manages" -> "manages.yaml";
      default -> "cluster.yaml";
    };
  }

  /// Writes a whole cluster. Empty lists are included, so that pruning covers their kinds.
  public void writeAll(ExportSettingsReply export) throws IOException {
    for (var name : NAMES) {
      var file = directory.resolve(name);
      if (Files.exists(file) && !name.equals("steering.yaml") && !SettingsFiles.isMarked(file)) {
        throw CommandFailure.failed(
            file
                + " exists, but is not a settings file; rename it, or export to another directory");
      }
    }
    var tree = new LinkedHashMap<String, Object>();
    Declarations.getDescriptor().getFields().stream()
        .filter(FieldDescriptor::isRepeated)
        .forEach(field -> tree.put(field.getName().replace('_', '-'), List.of()));
    tree.putAll(withoutSecrets(export.getSettings()));
    tree.remove("manages");
    if (export.getSupportsManages()) {
      tree.put("manages", "all");
    }
    write(tree);
  }

  /// Writes additions to a cluster, without replacing any settings file.
  public void writeNew(Declarations settings) throws IOException {
    NAMES.stream()
        .map(directory::resolve)
        .filter(Files::exists)
        .findFirst()
        .ifPresent(file -> {
          throw CommandFailure.failed(file + " already exists; write to a new directory");
        });
    write(withoutSecrets(settings));
  }

  private Map<String, Object> withoutSecrets(Declarations settings) throws IOException {
    var referring = settings.toBuilder();
    for (var key : referring.getKeysBuilderList()) {
      secrets.store(key.getSecretBuilder(), key.getName() + "tsig");
    }
    for (var key : referring.getApiKeysBuilderList()) {
      secrets.store(key.getSecretBuilder(), key.getKey().getName() + ".api-key");
    }
    return YamlWriter.tree(referring.build());
  }

  private void write(Map<String, Object> tree) throws IOException {
    var header =
        "# yaml-language-server: $schema=" + SCHEMA + "\nversion: " + YamlWriter.VERSION + "\n";
    var texts = new TreeMap<>(Map.of(SCHEMA, new StringBuilder(YamlSchema.text())));
    tree.forEach((key, value) ->
        texts
            .computeIfAbsent(fileOf(key), _ -> new StringBuilder(header))
            .append('\n')
            .append(YamlWriter.compact(Map.of(key, value))));
    DurableFiles.createDirectories(directory);
    for (var text : texts.entrySet()) {
      try (var staged = StagedFile.in(directory)) {
        Files.writeString(staged.path(), text.getValue());
        staged.replace(directory.resolve(text.getKey()));
      }
    }
  }
}
