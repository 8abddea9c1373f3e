package io.swarmdns.ctl.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DependencyLayersTest {
  /// Each word is a zone's letter, followed by the letters of the zones that it depends on.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a b c          | [[a, b, c]]
          ab bc c        | [[c], [b], [a]]
          ax b           | [[a, b]]
          ab bc cb d     | [[d], [b], [a, c]]
          ab ba cd dca   | [[a], [b], [c], [d]]
          """)
  void aZoneFollowsItsPredecessorsUnlessTheyFormACycle(String zones, String layers) {
    var dependencies = new LinkedHashMap<String, List<String>>();
    for (var word : zones.split(" ", -1)) {
      var letters = word.chars().mapToObj(Character::toString).toList();
      dependencies.put(letters.getFirst(), letters.subList(1, letters.size()));
    }
    assertEquals(layers, new DependencyLayers(dependencies).layers.toString());
  }
}
