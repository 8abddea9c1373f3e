package io.swarmdns.ctl.output;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnsTest {
  @Test
  void textAndJsonCanWordAValueDifferently() {
    var columns =
        Columns.<String>none()
            .with("NAME", "name", name -> name)
            .withText("ROLE", _ -> "producer")
            .withJson("lists", _ -> "zones from here");
    assertEquals(List.of("a", "producer"), columns.row("a"));
    var written = new StringWriter();
    var json = new JsonOutput(new PrintWriter(written));
    columns.object(json, "a");
    json.end();
    assertEquals("{\"name\":\"a\",\"lists\":\"zones from here\"}", written.toString().strip());
  }
}
