package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// The comments with which an export names its view, and describes an overlay. They are not
/// directives, so that other servers can load the file. Not thread-safe.

public final class ExportComments {
  private static final String PREFIX = "swarmdns: ";
  private static final Pattern LINE =
      Pattern.compile("(?i)[\\s;]*+swarmdns:\\s*+((?:view|override|hidden|inherited)\\s.*)");

  private static final Pattern ANNOTATION =
      Pattern.compile("(?is)[\\s;]*+swarmdns:\\s*+((?:comment|disabl|annotat).*)");

  /// A line that declares a comment or a disabled record, without its prefix.
  public record Annotation(int line, String text) {
    private static final Pattern UNPRINTABLE =
        Pattern.compile("[\\p{Cc}\\u2028-\\u202E\\u2066-\\u2069\\uFFFD]");

    public static Annotation disabled(DomainName owner, int ttlSeconds, int type, String data) {
      return new Annotation(
          0, "disabled %s %d %s %s".formatted(owner, ttlSeconds, RecordTypes.name(type), data));
    }

    public static Annotation comment(DomainName owner, int type, String content, String account) {
      return new Annotation(
          0,
          "comment %s %s %s%s"
              .formatted(
                  owner,
                  RecordTypes.name(type),
                  quoted(content),
                  account.isEmpty() ? "" : " " + quoted(account)));
    }

    private static String quoted(String text) {
      return '"'
          + UNPRINTABLE
              .matcher(text.replaceAll("[\"\\\\]", "\\\\$0"))
              .replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)))
          + '"';
    }

    public void write(ZoneTextWriter writer) throws IOException {
      writer.unicodeComment(PREFIX + text);
    }
  }

  /// The content of a file.
  public enum Form {
    /// A zone that is not an overlay.
    ZONE,
    /// An overlay with its inherited records.
    OVERLAY,
    /// Only the overrides of an overlay.
    DIFFERENCES
  }

  /// An RRset that the overlay decides itself.
  ///
  /// @param isHidden whether the RRset had no records when it was exported
  public record OwnRRset(DomainName owner, int type, boolean isHidden)
      implements Comparable<OwnRRset> {
    private static final Comparator<OwnRRset> ORDER =
        Comparator.comparing(OwnRRset::owner)
            .thenComparingInt(OwnRRset::type)
            .thenComparing(OwnRRset::isHidden);

    /// Keeps a hash set fast if the owners in a file have one hash code.
    @Override
    public int compareTo(OwnRRset other) {
      return ORDER.compare(this, other);
    }

    public String comment() {
      return PREFIX + (isHidden ? "hidden " : "override ") + owner + " " + RecordTypes.name(type);
    }
  }

  private final Set<OwnRRset> ownRRsets = new LinkedHashSet<>();
  private final List<Annotation> annotations = new ArrayList<>();
  private String view = ZoneId.DEFAULT_VIEW;
  private Form form = Form.ZONE;
  private long[] fingerprints = new long[0];
  private int fingerprintCount;

  ExportComments() {}

  /// Returns the comment that names the view.
  public static String header(String view, Form form) {
    return PREFIX
        + "view "
        + view
        + (form == Form.ZONE ? "" : " " + form.name().toLowerCase(Locale.ROOT));
  }

  /// Returns a comment with the fingerprints of an inherited RRset.
  public static String inherited(long... fingerprints) {
    return PREFIX
        + "inherited "
        + LongStream.of(fingerprints)
            .mapToObj(HexFormat.of()::toHexDigits)
            .collect(Collectors.joining(" "));
  }

  /// Reads a line that has no tokens. Returns false if it is a damaged comment of an export.
  boolean read(String line, int number) {
    var annotation = ANNOTATION.matcher(line);
    if (annotation.matches()) {
      annotations.add(
          new Annotation(
              number,
              new String(
                      annotation.group(1).getBytes(StandardCharsets.ISO_8859_1),
                      StandardCharsets.UTF_8)
                  .strip()));
      return true;
    }
    var found = LINE.matcher(line);
    try {
      return !found.lookingAt()
          || add(List.of(found.group(1).strip().toLowerCase(Locale.ROOT).split("\\s+", -1)));
    } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException _) {
      return false;
    }
  }

  private boolean add(List<String> words) {
    switch (words.getFirst()) {
      case "view" -> {
        if (!view.isEmpty() && !view.equals(words.get(1))) {
          return false;
        }
        view = new ZoneId(DomainName.ROOT, words.get(1)).view();
        form = words.size() > 2 ? Form.valueOf(words.get(2).toUpperCase(Locale.ROOT)) : Form.ZONE;
      }
      case "inherited" ->
          words.stream()
              .skip(1)
              .mapToLong(HexFormat::fromHexDigitsToLong)
              .forEach(this::addFingerprint);
      default ->
          ownRRsets.add(
              new OwnRRset(
                  DomainName.parse(words.get(1)),
                  RecordTypes.parse(words.get(2)).orElseThrow(),
                  words.getFirst().equals("hidden")));
    }
    return words.size() <= 3;
  }

  private void addFingerprint(long fingerprint) {
    if (fingerprintCount == fingerprints.length) {
      fingerprints = Arrays.copyOf(fingerprints, 2 * fingerprintCount + 2);
    }
    fingerprints[fingerprintCount++] = fingerprint;
  }

  public List<Annotation> annotations() {
    return Collections.unmodifiableList(annotations);
  }

  public Form form() {
    return form;
  }

  public Set<OwnRRset> ownRRsets() {
    return Collections.unmodifiableSet(ownRRsets);
  }

  /// Returns the fingerprints of the inherited RRsets, in ascending order.
  public long[] fingerprints() {
    return Arrays.stream(fingerprints, 0, fingerprintCount).sorted().toArray();
  }

  /// Assigns the file to another view. In the default view, a complete overlay is an ordinary zone.
  public void moveTo(String other) {
    view = other;
    form = other.isEmpty() && form == Form.OVERLAY ? Form.ZONE : form;
  }

  /// Reports an error unless the file may become the content of a zone.
  public void check(ZoneId zone, String file, Problems problems) {
    if (!view.isEmpty() && !view.equals(zone.view())) {
      problems.error(
          file,
          0,
          "the file was exported from view %s, so it cannot be loaded into %s"
              .formatted(view, zone),
          "add --view %s; to serve its records to other clients, use swarmctl zone import --change-view, or remove the line '; %s'"
              .formatted(view, header(view, form)));
    } else if (form != Form.ZONE && zone.isInDefaultView()) {
      problems.error(
          file,
          0,
          "the file has only the overrides of an overlay, which must be in a view",
          "use --merge to add its records to a zone");
    } else if (form != Form.ZONE) {
      ownRRsets.stream()
          .filter(own -> !own.owner.isAtOrBelow(zone.origin()))
          .forEach(own ->
              problems.error(
                  file,
                  0,
                  "the comment '" + own.comment() + "' is outside the zone",
                  "write an absolute name"));
    }
  }

  /// Reports an error unless a file can be merged into a zone without losing a restriction.
  public static void checkMerge(ZoneId zone, String file, Problems problems) {
    var comments = problems.comments();
    if (comments.annotations.stream().anyMatch(each -> !each.text.equalsIgnoreCase("annotated"))) {
      problems.error(
          file,
          0,
          "the file declares comments or disabled records, which cannot be merged",
          "import the whole file");
    }
    if (!problems.publicOnlyNames().isEmpty()) {
      problems.error(
          file,
          0,
          "the file has $PUBLIC-ONLY restrictions, which cannot be merged",
          "import the whole file");
    }
    if (problems.isPrivate()) {
      problems.error(
          file,
          0,
          "the file contains the records of a private zone",
          "to merge them, remove the line $PRIVATE");
    }
    if (comments.form == Form.OVERLAY
        || (comments.form == Form.DIFFERENCES
            && comments.ownRRsets.stream().anyMatch(OwnRRset::isHidden))) {
      problems.error(
          file,
          0,
          "the file describes inherited or hidden records of an overlay, which cannot be merged",
          "import the whole file");
    } else if (!comments.view.isEmpty()) {
      comments.check(zone, file, problems);
    }
  }

  /// Writes the comments into a converted file.
  public void write(ZoneTextWriter writer) throws IOException {
    if (!view.isEmpty()) {
      writer.comment(header(view, form));
    }
    for (var annotation : annotations) {
      annotation.write(writer);
    }
    for (var own : ownRRsets) {
      writer.comment(own.comment());
    }
    for (long fingerprint : fingerprints()) {
      writer.comment(inherited(fingerprint));
    }
  }
}
