// The banner that every view shows while changes are impossible.
// @ts-nocheck

import { events } from "./api.js";
import { h, update } from "./dom.js";
import { otherPages } from "./other-nodes.js";

const LOST = {
  problem: "This node is not responding",
  advice: "The page may be out of date. It retries every 2 s, and keeps your uncommitted changes.",
  isUnknown: true,
};

const ENDED = {
  problem: "Your session has ended",
  advice: "Reload the page, or sign in from another tab to keep your uncommitted changes.",
  isUnknown: true,
};

/**
 * The current reason why changes are impossible; empty if there is none. A change dispatches "availability".
 * @type {{ problem?: string, advice?: string, groups?: number[], isUnknown?: boolean }}
 */
export let obstacle = {};

/** Returns whether the zones of a placement group cannot be changed at the moment. */
export const isBlocked = (group) =>
  Boolean(obstacle.problem) && (!obstacle.groups?.length || obstacle.groups.includes(group));

function show(next) {
  if (JSON.stringify(next) === JSON.stringify(obstacle)) return;
  obstacle = next;
  draw();
  events.dispatchEvent(new Event("availability"));
}

function draw() {
  const links =
    obstacle === LOST ? [...otherPages()].map(([name, href]) => h("a", { href, target: "_blank" }, name)) : [];
  update(
    document.querySelector(".banner"),
    obstacle.problem &&
      h(
        "p",
        h("b", `${obstacle.problem}.`),
        " ",
        obstacle.advice,
        links.length > 0 && [" Open the page on another node:", links],
      ),
  );
}

// The links to other nodes lead to the current view.
addEventListener("hashchange", draw);
events.addEventListener("obstacle", ({ detail }) => show(detail));
events.addEventListener("connection", ({ detail }) => detail || show(LOST));
events.addEventListener("ended", () => show(ENDED));
