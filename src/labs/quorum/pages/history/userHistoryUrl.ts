import { fieldsOf } from '../../../../engine/text/fields.ts'
import { showInfoNotice } from '../../../../store/notices.ts'
import { compressForUrl, decompressFromUrl } from '../../../../store/url/urlCompression.ts'
import type { LinearizabilityCheckInput } from './checkUserHistory.ts'

/** A history that the user pasted or opened from a file. */
export interface UserSuppliedOperationHistory extends LinearizabilityCheckInput {
  readonly name: string
}

/**
 * A history with more than `characters` characters is never put in the URL. A shorter history is compressed, and the
 * result must have at most `address` characters, because few programs accept longer URLs.
 */
const MAX_LENGTH = { characters: 1_000_000, address: 30_000 } as const

/** A history that is too large for a URL is kept here. The URL then contains only its key in this map. */
const inMemoryHistories = new Map<string, UserSuppliedOperationHistory>()

export const encodeUrlStateOfHistoryFile = async (name: string, text: string): Promise<string> =>
  encodeHistoryUrlState({ name, text, initial: '' })

/** Returns the URL state for a history: the compressed history, or the id of an in-memory entry if it is too large. */
export function encodeHistoryUrlState(history: UserSuppliedOperationHistory): string {
  const { name, text, initial } = history
  const packed = text.length > MAX_LENGTH.characters ? undefined : `~${compressForUrl({ v: 1, name, text, initial })}`
  if (packed !== undefined && packed.length <= MAX_LENGTH.address) return packed
  const id = `kept-${inMemoryHistories.size + 1}`
  inMemoryHistories.set(id, history)
  showInfoNotice('This history is too large for a link', [
    'Keep the original file, because reloading the page will discard the history.',
  ])
  return id
}

/**
 * Decodes a history from untrusted URL state. Returns undefined if there is none, or an error message if it cannot be
 * loaded.
 */
export function decodeHistoryUrlState(rest: string): UserSuppliedOperationHistory | string | undefined {
  if (rest === '') return undefined
  if (!rest.startsWith('~')) {
    return inMemoryHistories.get(rest) ?? 'The history was too large to store in the link. Open its file again.'
  }
  const unpacked = decompressFromUrl(rest.slice(1), 4 * MAX_LENGTH.characters)
  const { v, name, text, initial } = fieldsOf(unpacked.ok && unpacked.value)
  const isValid = v === 1 && [name, text, initial].every((item) => typeof item === 'string')
  return isValid
    ? ({ name, text, initial } as UserSuppliedOperationHistory)
    : 'The link is incomplete or damaged. Copy it again, or ask for the original file.'
}
