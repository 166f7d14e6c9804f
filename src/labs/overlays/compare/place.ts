import type { Id } from '../../../protocols/dht/identifiers.ts'
import { idOfName, isNumeral } from '../../../protocols/dht/naming.ts'
import { FAILURES, SIZES, workloadFor } from './sizes.ts'

/** What the page shows. */
export interface Place {
  readonly nodes: number
  /** How many of a hundred nodes have failed. */
  readonly fail: number
  /** As typed, like `from`: a number, or a name that is hashed. */
  readonly key: string
  readonly from: string
  /** Beyond the last step is the last step. */
  readonly step: number
}

export const FIRST: Place = { nodes: 16, fail: 0, key: 'tulip', from: 'node 2', step: 0 }
export const LONGEST_NAME = 40

export const idOfText = (text: string, bits: number): Id => (isNumeral(text) ? Number(text) : idOfName(text, bits))

/** What a key or an origin must be, where it is not. */
export function needOf(text: string, nodes: number): string | undefined {
  const size = 2 ** workloadFor(nodes).bits
  if (text.length > LONGEST_NAME) return `at most ${LONGEST_NAME} characters`
  const fits = isNumeral(text) ? !/[-+.]/.test(text) && Number(text) < size : text !== ''
  return fits ? undefined : `a name or an ID from 0 to ${size - 1}`
}

/** Numbers that the smaller circle does not have go round it. */
export function withNodes(place: Place, nodes: number): Place {
  const fitted = (text: string) => (isNumeral(text) ? String(Number(text) % 2 ** workloadFor(nodes).bits) : text)
  return { ...place, nodes, key: fitted(place.key), from: fitted(place.from), step: 0 }
}

/** What an address says; untrusted. What does not fit gives way to what the page opens with. */
export function readPlace(rest: string): { readonly place: Place; readonly faults: readonly string[] } {
  const given = new URLSearchParams(rest.replace(/~(?=[0-9A-F]{2})/g, '%'))
  const faults: string[] = []
  function read(name: keyof Place, needs: (text: string) => string | undefined): string {
    const text = given.get(name)?.trim() ?? String(FIRST[name])
    const need = needs(text)
    if (need !== undefined) faults.push(`“${name}” must be ${need}, not “${text.slice(0, 30)}”.`)
    return need === undefined ? text : String(FIRST[name])
  }
  const oneOf = (all: readonly string[]) => (text: string) =>
    all.includes(text) ? undefined : `one of ${all.join(', ')}`
  const nodes = Number(read('nodes', oneOf(SIZES.map(String))))
  const place = {
    nodes,
    fail: Number(read('fail', oneOf(Object.keys(FAILURES)))),
    key: read('key', (text) => needOf(text, nodes)),
    from: read('from', (text) => needOf(text, nodes)),
    step: Number(read('step', (text) => (/^\d{1,4}$/.test(text) ? undefined : 'a number from 0 to 9999'))),
  }
  return { place, faults }
}

/** Escapes begin with ~: those with % are undone before a page gets its address, and a name with & would be cut. */
export const formatPlace = ({ nodes, fail, key, from, step }: Place): string =>
  String(new URLSearchParams({ nodes: `${nodes}`, fail: `${fail}`, key, from, step: `${step}` })).replaceAll('%', '~')
