import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import type { DhtId } from './identifiers.ts'

/** The fields of a configuration that decide how its identifiers are written. */
export interface IdentifierNotation {
  readonly bits: number
  readonly digitBits?: number
  readonly nodes?: unknown
}

/** A name that its author probably meant as an identifier, or as a list of identifiers. */
export interface NameResemblingId {
  readonly isList: boolean
  /**
   * The identifier that the author probably meant, and how to write it correctly, such as `{ id: 44, text: '0x2c' }`.
   * Absent if the name is a list or the number is out of range.
   */
  readonly intended?: { readonly id: DhtId; readonly text: string }
}

/** Matches a number with a label, as slides and the narration write it: N50, K37, #12, "node 58". */
const LABELED = /^(?:(?:[nk]|id|#)[\s_:=-]*|(?:node|key)\s+)(\d+)$/i
const HEXADECIMAL = /^(?:0x)?([\da-f]+)$/i
const LIST_ITEM = /^(?:[nk]?\d+|(?:0x)?[a-f]*\d[\da-f]*)$/i

/** Detects a name that resembles an identifier. Returns undefined for an ordinary name, such as "ada" or "10.0.0.2". */
export function detectNameResemblingId(name: string, notation: IdentifierNotation): NameResemblingId | undefined {
  const text = name.trim()
  const single = (written: string): NameResemblingId => {
    const id = Number(written)
    return id < 2 ** notation.bits ? { isList: false, intended: { id, text: written } } : { isList: false }
  }
  // A scenario that creates its nodes by hashing names them "node 0", "node 1", and so on. Such a name is no mistake.
  if (isObject(notation.nodes) && notation.nodes.placement === 'hash' && /^node \d+$/.test(name)) return undefined
  const decimal = LABELED.exec(text)?.[1]
  if (decimal !== undefined) return single(String(Number(decimal)))
  if (/^0b[01]+$/.test(text)) return single(text)
  const digits = HEXADECIMAL.exec(text)?.[1]
  // A text without digits, such as "face", is normally a word. It counts as a number only if the page displays
  // identifiers in hexadecimal, with exactly this length.
  const isAsDisplayed = notation.digitBits === 4 && text.length === notation.bits / 4
  if (digits !== undefined && (/\d/.test(text) || isAsDisplayed)) return single(`0x${digits}`)
  if (/^[-+]?0[xb]/i.test(text)) return { isList: false }
  const items = withoutItem(text.split(/[\s,;()[\]{}]+/), '')
  return items.length > 0 && items.every((item) => LIST_ITEM.test(item)) ? { isList: items.length > 1 } : undefined
}
