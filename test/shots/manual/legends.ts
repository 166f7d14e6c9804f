import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import type { Callout } from './picture.ts'

const MAX_LINE_LENGTH = 120
const INDENT = '   '

/** Replaces the numbered list between the picture's legend markers, in each page of the manual that has them. */
export function writeLegend(name: string, callouts: readonly Callout[]) {
  const markers = new RegExp(`(<!-- legend: ${name} -->).*?(<!-- end legend -->)`, 's')
  const list = callouts.map(({ legend }, index) => wrap(`${index + 1}. ${legend}`)).join('\n')
  for (const file of readdirSync('docs').filter((entry) => entry.endsWith('.md'))) {
    const path = `docs/${file}`
    const text = readFileSync(path, 'utf8')
    const updated = text.replace(markers, (_, start, end) => `${start}\n\n${list}\n\n${end}`)
    if (updated !== text) writeFileSync(path, updated)
  }
}

function wrap(item: string): string {
  const [first, ...words] = item.split(' ')
  const lines = [first]
  for (const word of words) {
    if (`${lines.at(-1)} ${word}`.length > MAX_LINE_LENGTH) lines.push(INDENT + word)
    else lines[lines.length - 1] += ` ${word}`
  }
  return lines.join('\n')
}
