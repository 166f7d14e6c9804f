/** The labels of the built-in items in a node's menu. */
const RESERVED_LABELS = ['Crash', 'Recover']

/** Turns the name of a command into the label of its button: `takeSnapshot` becomes "Take snapshot". */
export function formatCommandLabel(name: string): string {
  const words = name.replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`)
  const label = words.charAt(0).toUpperCase() + words.slice(1)
  return RESERVED_LABELS.includes(label) ? `Run ${name}` : label
}
