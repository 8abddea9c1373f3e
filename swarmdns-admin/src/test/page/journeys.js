// Browser tests of the web page. They run in the order of these imports and build on each other. WebUiIT starts the
// cluster and runs them.

import "./record-text-tests.js";
import "./text-tests.js";
import "./start-journeys.js";
import "./zone-journeys.js";
import "./steering-journeys.js";
import "./view-journeys.js";
import "./traffic-journeys.js";
import "./guard-journeys.js";
import "./timed-journeys.js";
import "./delegation-journeys.js";
import "./settings-journeys.js";
import "./pending-journeys.js";
import "./site-journeys.js";
import "./map-journeys.js";
import "./overview-journeys.js";

import assert from "node:assert/strict";
import { test } from "node:test";
import { faults } from "./harness.js";

test("no view had a script error or an accessibility violation", () => assert.deepEqual(faults, []));
