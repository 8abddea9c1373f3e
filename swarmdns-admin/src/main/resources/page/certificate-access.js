// The credentials that lead to a certificate of the cluster: administrators and join tokens.

import { get, isOwner, me, send } from "./api.js";
import { authorizationFields, sendAuthorized } from "./cluster-key.js";
import { changeDialog, none, removeButton, section } from "./controls.js";
import { h, table } from "./dom.js";
import { scope, sentence, when } from "./words.js";

/** @import { Redraw } from "./controls.js" */

/**
 * @typedef {{ name: string, level: string, zones: string[], created_millis: string }} Administrator
 * @typedef {{ id: string, role: string, node: string, created_by: string, expires_millis: string,
 *   used_by_node: string }} JoinToken
 */

/**
 * @param {string} name
 * @param {Redraw} again
 */
function revokeAdministrator(name, again) {
  const content = [
    h(
      "p",
      `The certificate of ${name} stops working on all nodes, and the sessions that it has started end. API keys stay valid.`,
    ),
    authorizationFields(`swarmctl admin revoke ${name}`),
  ];
  changeDialog({ title: `Revoke the certificate of ${name}`, content, verb: "Revoke", again }, ({ secret }) =>
    sendAuthorized(secret, "DELETE", `admins/${encodeURIComponent(name)}`),
  );
}

/**
 * @param {Administrator[]} administrators
 * @param {Redraw} again
 */
export function administratorSection(administrators, again) {
  const rows = administrators.map((each) => [
    each.name,
    `${sentence(each.level.toLowerCase())} for ${scope(each)}`,
    when(each.created_millis),
    isOwner() && removeButton("Revoke", `the certificate of ${each.name}`, () => revokeAdministrator(each.name, again)),
  ]);
  return section(
    "Administrators with a certificate",
    false,
    rows.length > 0
      ? table(["Name.name", "Access", "Created.wide", ".actions"], rows, "stacked")
      : none(
          "A certificate lets a person use swarmctl from another machine",
          "swarmctl admin create alice --level owner",
        ),
  );
}

/** @param {Redraw} again */
export async function joinTokenSection(again) {
  if (!me.manage_cluster) {
    const text = h(
      "p.soft",
      "Your sign-in cannot list them. To see the tokens, run ",
      h("code", "swarmctl token list"),
      ".",
    );
    return section("Join tokens", false, text);
  }
  /** @type {{ tokens: JoinToken[] }} */
  const { tokens } = await get("tokens");
  const revoke = (/** @type {string} */ id) =>
    changeDialog(
      { title: `Revoke token ${id}`, content: h("p", "No node will be able to join with it."), verb: "Revoke", again },
      () => send("DELETE", `tokens/${encodeURIComponent(id)}`),
    );
  const rows = tokens
    .filter(({ used_by_node }) => !used_by_node)
    .map(({ id, role, node, created_by, expires_millis }) => [
      id,
      `Joins ${node || "a node"} with the role ${role.toLowerCase()}`,
      created_by,
      when(expires_millis),
      removeButton("Revoke", `token ${id}`, () => revoke(id)),
    ]);
  return section(
    "Join tokens",
    false,
    rows.length > 0
      ? table(["Token.name", "Access", "Created by.wide", "Expires.wide", ".actions"], rows, "stacked")
      : none("A token lets one new node join the cluster", "swarmctl token create"),
  );
}
