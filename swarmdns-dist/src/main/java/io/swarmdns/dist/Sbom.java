package io.swarmdns.dist;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Completes the CycloneDX SBOM of a package. Maven lists only the declared jars. This program adds
/// the Java runtime, the native libraries, and the libraries inside other libraries. It also
/// replaces the checksums, because the package modifies some jars.
///
/// `scripts/package` runs this source file directly:
///
///     java -cp 'INSTALLATION/lib/*' Sbom.java INSTALLATION MACHINE
@NullMarked
final class Sbom {
  private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");

  /// Maps the start of a native library's file name to the Maven artifact that provides it.
  private static final Map<String, String> NATIVE_ARTIFACTS =
      Map.of(
          "libnetty_quiche", "netty-codec-native-quic",
          "libnetty_tcnative", "netty-tcnative-boringssl-static",
          "libnetty_transport_native_epoll", "netty-transport-native-epoll",
          "libzstd-jni", "zstd-jni");

  /// A library that is statically linked into a native library of Netty.
  ///
  /// @param attribute the attribute of the jar's manifest that contains the library's version
  private record LinkedLibrary(String attribute, String purl) {}

  private static final List<LinkedLibrary> LINKED_LIBRARIES =
      List.of(
          new LinkedLibrary("BoringSSL-Revision", "pkg:github/google/boringssl"),
          new LinkedLibrary("Quiche-Revision", "pkg:github/cloudflare/quiche"),
          new LinkedLibrary("Apr-Version", "pkg:github/apache/apr"));

  private final Path home;

  /// The components that Maven listed, by the path of their jar.
  private final TreeMap<Path, JsonObject> declared = new TreeMap<>();

  private Sbom(Path home, JsonArray components) {
    this.home = home;
    for (var element : components) {
      var component = element.getAsJsonObject();
      var classifier = CLASSIFIER.matcher(text(component, "purl"));
      var suffix = classifier.find() ? "-" + classifier.group(1) : "";
      var jar = text(component, "name") + "-" + text(component, "version") + suffix + ".jar";
      declared.put(home.resolve("lib/jars", jar), component);
    }
  }

  public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
    var home = Path.of(args[0]);
    var file = home.resolve("sbom.cdx.json");
    var document = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    var components = document.getAsJsonArray("components");
    var sbom = new Sbom(home, components);
    for (var jar : list(home.resolve("lib/jars"))) {
      sbom.completeJar(jar);
    }
    for (var library : list(home.resolve("lib/native", args[1]))) {
      components.add(sbom.nativeLibrary(library));
    }
    components.add(sbom.runtime());
    var gson = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
    Files.writeString(file, gson.toJson(document) + "\n");
  }

  private void completeJar(Path file) throws IOException, NoSuchAlgorithmException {
    var component = Objects.requireNonNull(declared.get(file), "Maven's SBOM omits " + file);
    describeFile(component, file);
    try (var jar = new JarFile(file.toFile())) {
      for (var entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith("/pom.properties")) {
          var pom = properties(jar.getInputStream(entry));
          var artifact = pom.getProperty("artifactId");
          if (!text(component, "name").equals(artifact)) {
            var purl = "pkg:maven/" + pom.getProperty("groupId") + "/" + artifact;
            append(component, "components", library(purl, pom.getProperty("version")));
          }
        }
      }
    }
  }

  private JsonObject nativeLibrary(Path file) throws IOException, NoSuchAlgorithmException {
    var name = file.getFileName().toString();
    var artifact =
        NATIVE_ARTIFACTS.entrySet().stream()
            .filter(entry -> name.startsWith(entry.getKey()))
            .findFirst()
            .orElseThrow(() -> new IOException("add " + name + " to NATIVE_ARTIFACTS"))
            .getValue();
    var source =
        declared.entrySet().stream()
            .filter(entry -> text(entry.getValue(), "name").equals(artifact))
            .findFirst()
            .orElseThrow();
    var version = text(source.getValue(), "version");
    var component = library("pkg:generic/" + name, version);
    describeFile(component, file);
    try (var jar = new JarFile(source.getKey().toFile())) {
      for (var linked : LINKED_LIBRARIES) {
        var revision = jar.getManifest().getMainAttributes().getValue(linked.attribute());
        if (revision != null) {
          append(component, "components", library(linked.purl(), revision));
        }
      }
    }
    if (artifact.equals("zstd-jni")) { // its version is that of zstd, plus a build number
      var tag = "v" + version.substring(0, version.indexOf('-'));
      append(component, "components", library("pkg:github/facebook/zstd", tag));
    }
    return component;
  }

  private JsonObject runtime() throws IOException {
    var release = properties(Files.newInputStream(home.resolve("runtime/release")));
    var version = release.getProperty("JAVA_VERSION").replace("\"", "");
    var component = library("pkg:generic/openjdk", version);
    component.addProperty("type", "platform");
    component.addProperty("publisher", System.getProperty("java.vendor"));
    component.addProperty("cpe", "cpe:2.3:a:oracle:openjdk:" + version + ":*:*:*:*:*:*:*");
    component.addProperty("description", "The JDK modules " + release.getProperty("MODULES"));
    append(
        component, "licenses", object("expression", "GPL-2.0-only WITH Classpath-exception-2.0"));
    return component;
  }

  /// Records the location and the checksum of the component's file.
  private void describeFile(JsonObject component, Path file)
      throws IOException, NoSuchAlgorithmException {
    var digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
    var hash = object("alg", "SHA-256");
    hash.addProperty("content", HexFormat.of().formatHex(digest));
    component.remove("hashes");
    append(component, "hashes", hash);
    var evidence = new JsonObject();
    append(evidence, "occurrences", object("location", home.relativize(file).toString()));
    component.add("evidence", evidence);
  }

  /// @param purl the package URL without a version
  private static JsonObject library(String purl, String version) {
    var component = object("type", "library");
    component.addProperty("name", purl.substring(purl.lastIndexOf('/') + 1));
    component.addProperty("version", version);
    component.addProperty("purl", purl + "@" + version);
    return component;
  }

  private static JsonObject object(String key, String value) {
    var object = new JsonObject();
    object.addProperty(key, value);
    return object;
  }

  private static void append(JsonObject parent, String array, JsonObject element) {
    parent.asMap().computeIfAbsent(array, _ -> new JsonArray()).getAsJsonArray().add(element);
  }

  private static String text(JsonObject object, String key) {
    return object.get(key).getAsString();
  }

  private static Properties properties(InputStream source) throws IOException {
    try (source) {
      var properties = new Properties();
      properties.load(source);
      return properties;
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
