// Adds and removes backup recipients. A recipient can decrypt every secret of the cluster, so a browser session is not
// sufficient: each change needs an API key that may manage the cluster.

import { isOwner } from "./api.js";
import { authorizationFields, sendAuthorized } from "./cluster-key.js";
import { changeDialog, confirmAccess, removeButton, section } from "./controls.js";
import { button, copyable, field, h, news, table } from "./dom.js";
import { when } from "./words.js";

/** @import { Redraw } from "./controls.js" */

const PUBLIC_KEY = /^swarmdns-recipient-1:[\w-]{1622}$/;

/** @param {Redraw} again */
export function addRecipient(again) {
  const upload = field("Public key file (.pub)", "file", { type: "file" });
  const content = [
    h("p", "Create a key pair on your own machine. Keep alice.key and its passphrase outside the cluster."),
    copyable("swarmctl backup keygen alice"),
    field("Name", "name", { required: true, placeholder: "alice" }),
    upload,
    field("Or paste the public key", "text", { placeholder: "swarmdns-recipient-1:…" }),
    authorizationFields("swarmctl backup recipients add alice alice.pub"),
  ];
  changeDialog(
    { title: "Add a backup recipient", content, verb: "Continue", again },
    async ({ name, text, secret }) => {
      const [file] = upload.querySelector("input").files;
      const recipient = (file ? await file.text() : text).trim();
      // The browser checks the format, so that a private key that was chosen by mistake never reaches a node.
      if (!PUBLIC_KEY.test(recipient))
        throw new Error(
          "This is not a complete public key, so nothing was sent. Use the .pub file, never the .key file.",
        );
      const isConfirmed = await confirmAccess(
        `${name} will be able to decrypt all future backups, including private zones, TSIG secrets and DNSSEC keys.`,
      );
      return isConfirmed && sendAuthorized(secret, "POST", "backup-recipients", { name: name.trim(), recipient });
    },
  );
}

/**
 * @param {{ name: string, added_millis: string }[]} recipients
 * @param {Redraw} again
 */
export function recipientSection(recipients, again) {
  const remove = (/** @type {string} */ name) => {
    const content = [
      h("p", `${name} can still decrypt the existing backups, but no later ones.`),
      recipients.length === 1 && news(["This is the last recipient, so backups will stop."], "wrong"),
      authorizationFields(`swarmctl backup recipients remove ${name}`),
    ];
    changeDialog({ title: `Remove recipient ${name}`, content, verb: "Remove", again }, ({ secret }) =>
      sendAuthorized(secret, "DELETE", `backup-recipients/${encodeURIComponent(name)}`),
    );
  };
  const rows = recipients.map(({ name, added_millis }) => [
    name,
    when(added_millis),
    isOwner() && removeButton("Remove", name, () => remove(name)),
  ]);
  return section(
    "Recipients who can decrypt the backups",
    isOwner() && button("Add recipient", () => addRecipient(again)),
    table(["Name.name", "Added.wide", ".actions"], rows, "stacked"),
  );
}
