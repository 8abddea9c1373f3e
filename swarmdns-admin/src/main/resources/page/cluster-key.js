// Authorizes a change for which a browser session is not sufficient, with an API key that may manage the cluster.

import { me, send, sendWithKey } from "./api.js";
import { copyable, field, h } from "./dom.js";

/** @param {string} command makes the same change with swarmctl */
export const authorizationFields = (command) =>
  !me.manage_cluster && [
    field("API key that may manage the cluster", "secret", {
      type: "password",
      required: true,
      help: "Your sign-in cannot make this change. The page uses this key once and does not store it. To create one:",
    }),
    copyable("swarmctl api-key create setup --level owner --manage-cluster --valid 1h"),
    h("p.help", "Or make the change without the page:"),
    copyable(command),
  ];

/**
 * @param {string | undefined} secret
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 */
export const sendAuthorized = (secret, method, path, body) =>
  secret ? sendWithKey(secret.trim(), method, path, body) : send(method, path, body);
