import { capitalize } from '../../../engine/text/plural.ts'

/** A node's menu already has items with these labels, so a command with such a name gets the prefix "Run". */
const RESERVED_LABELS = ['Crash', 'Recover']

/** Turns the name of a command into the label of its button: `sendToP1` becomes "Send to P1". */
export function formatCommandLabel(name: string): string {
  const words = name
    .replace(/(?<=[\p{L}\d])\p{Lu}(?=\p{Ll})/gu, (letter) => ` ${letter.toLowerCase()}`)
    .replace(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Ll}{2})(?=\d)/gu, ' ')
  const label = capitalize(words)
  return RESERVED_LABELS.includes(label) ? `Run ${name}` : label
}
