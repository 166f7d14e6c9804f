/** The labels of the built-in items in a node's menu. */
const RESERVED_LABELS = ['Crash', 'Recover']

/** Turns the name of a command into the label of its button: `sendToP1` becomes "Send to P1". */
export function formatCommandLabel(name: string): string {
  const words = name
    .replace(/(?<=[\p{L}\d])\p{Lu}(?=\p{Ll})/gu, (letter) => ` ${letter.toLowerCase()}`)
    .replace(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Ll}{2})(?=\d)/gu, ' ')
  const label = words.charAt(0).toUpperCase() + words.slice(1)
  return RESERVED_LABELS.includes(label) ? `Run ${name}` : label
}
