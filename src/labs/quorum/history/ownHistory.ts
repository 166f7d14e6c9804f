import { looksLikeHistory } from '../../../engine/check/readHistory.ts'
import { useNotices } from '../../../store/notices.ts'
import { pack, unpack } from '../../../store/pack.ts'

/** A history that the user brought. */
export interface OwnHistory {
  readonly name: string
  readonly text: string
  /** What a key holds before its first put, as it was typed; empty for NIL. */
  readonly initial: string
}

/** Longer texts are not tried to be packed, and longer addresses are not written: few programs pass them on. */
const MOST = { characters: 1_000_000, address: 30_000 } as const

/** What is too large for the address, by what stands there for it. */
const kept = new Map<string, OwnHistory>()

/** What the address says of a text when it is a history. */
export async function addressOfText(name: string, text: string): Promise<string | undefined> {
  return looksLikeHistory(text) ? addressOf({ name, text, initial: '' }) : undefined
}

/** What the address says of a history: all of it, or where the page keeps it. */
export function addressOf(history: OwnHistory): string {
  const { name, text, initial } = history
  const packed = text.length > MOST.characters ? undefined : `~${pack({ v: 1, name, text, initial })}`
  if (packed !== undefined && packed.length <= MOST.address) return packed
  const place = `kept-${kept.size + 1}`
  kept.set(place, history)
  useNotices.getState().show({
    kind: 'info',
    title: 'This history is too large for a link',
    lines: ['Keep the original file, because reloading the page will discard the history.'],
  })
  return place
}

/** The history of an address; undefined where there is none, else why it cannot be had. Addresses come from anywhere. */
export function historyAt(rest: string): OwnHistory | string | undefined {
  if (rest === '') return undefined
  if (!/^(?:~|%7E)/i.test(rest)) {
    return kept.get(rest) ?? 'The history was too large to store in the link. Open its file again.'
  }
  const unpacked = unpack(rest.replace(/^(?:~|%7E)/i, ''), 4 * MOST.characters)
  const { v, name, text, initial } = Object(unpacked.ok ? unpacked.value : {}) as Record<string, unknown>
  const isSound = v === 1 && [name, text, initial].every((one) => typeof one === 'string')
  return isSound
    ? ({ name, text, initial } as OwnHistory)
    : 'The link is incomplete or damaged. Copy it again, or ask for the original file.'
}
