// Tests of the restorable periods and of the wording of messages. They need no browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { coverageOf, restorableText } from "../../main/resources/page/backup-periods.js";
import { startOf } from "../../main/resources/page/traffic-period.js";
import { moment, problemText, sentence, zoneSentence } from "../../main/resources/page/words.js";

test("an expired backup leaves a gap in the restorable period", () => {
  const kept = (time, has_successor, node = "") => ({ group: 0, node, time_millis: `${time}`, has_successor });
  const backups = [kept(90, false, "n1"), kept(80, false), kept(60, true), kept(20, false), kept(10, true)];
  const groups = coverageOf({ backups }, 100);
  assert.deepEqual(groups[0].periods, [
    { from: 60, until: 100 },
    { from: 10, until: 20 },
  ]);
  assert.match(restorableText(groups, []), /any moment since .* and 2 older backups/);
  assert.match(restorableText(groups, [{ code: "journal" }]), /without the most recent changes/);
  assert.match(restorableText([], []), /nothing can be restored/);
});

test("messages get local times and buttons, but names, data and commands stay as they are", () => {
  const time = "2027-03-01T22:00:00Z";
  assert.equal(sentence(`due at ${time}`), `Due at ${moment(Date.parse(time))}`);
  const data = [`TXT "${time}"`, 'TXT "see swarmctl zone history a.test. first"'];
  for (const text of ["n2 is down", "example.org. has none", `Run it with --until ${time}`, ...data])
    assert.equal(sentence(text), text);
  assert.equal(
    problemText({ message: "it will stop", advice: "to end it, run: swarmctl change cancel a.test. 3fa2c1d0" }),
    "it will stop; to end it, click Cancel at change 3fa2c1d0",
  );
});

test("the ID of a zone in a view is spelled out, except in data and commands", () => {
  assert.equal(zoneSentence("a.test..office has no NS records", "a.test."), "a.test in view office has no NS records");
  const unchanged = ['TXT "a.test..b"', "'a.test..b' is invalid", "Use 0..255", "Run: swarmctl zone release a.test..b"];
  for (const text of unchanged) assert.equal(zoneSentence(text, "a.test..office"), text);
});

test("a chart starts with the observation, or with earlier queries, but not before the period", () => {
  const minute = 60_000;
  const start = (observed, intervals = []) =>
    startOf({
      since_millis: 100 * minute,
      until_millis: 200 * minute,
      step_seconds: 60,
      intervals,
      coverage: { since_millis: observed * minute },
    }) / minute;
  assert.deepEqual([start(190), start(0), start(200)], [190, 100, 199]);
  assert.equal(start(190, [{ time_millis: 150 * minute }]), 150);
});
