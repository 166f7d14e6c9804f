import { create } from 'zustand'
import { type InkStroke, readInk } from '../../loading/stored/readInk.ts'
import { DraftStore } from '../../store/drafts/DraftStore.ts'

/** Ink is stored apart from lectures and runs, so that no link, file or export can contain it. */
const storedInk = new DraftStore<readonly InkStroke[]>('ink.', readInk)

/** Counts the changes of the stored ink, so that components read it again. */
export const useInkVersion = create(() => 0)

const notifyOfChange = (): void => useInkVersion.setState((version) => version + 1, true)

/** Identifies the ink of one screen or board. `document` is its lecture, run or page. */
export interface InkLocation {
  readonly document: string
  readonly screen: string
}

const formatKey = ({ document, screen }: InkLocation): string => `${document}#${screen}`

const readKey = (key: string): readonly InkStroke[] => storedInk.read(key) ?? []

function writeKey(key: string, strokes: readonly InkStroke[]): void {
  // Saving the user's own work may open a browser prompt, which must not appear in front of a class.
  if (strokes.length > 0) storedInk.write(key, strokes, false)
  else storedInk.delete(key)
  notifyOfChange()
}

/** The ink that each Clear has removed, by the screen on which it was used. It lasts until a reload. */
const clearedInk = new Map<string, Map<string, readonly InkStroke[]>[]>()

const listKeysOfDocument = ({ document }: InkLocation): string[] =>
  storedInk.listIds().filter((key) => key.startsWith(formatKey({ document, screen: '' })))

export const readStrokes = (location: InkLocation): readonly InkStroke[] => readKey(formatKey(location))

export const hasInkInDocument = (location: InkLocation): boolean => listKeysOfDocument(location).length > 0

export const addStroke = (location: InkLocation, stroke: InkStroke): void =>
  writeKey(formatKey(location), [...readStrokes(location), stroke])

export function clearInk(location: InkLocation, scope: 'screen' | 'document'): void {
  const key = formatKey(location)
  const keys = listKeysOfDocument(location).filter((other) => scope === 'document' || other === key)
  if (keys.length === 0) return
  clearedInk.set(key, [...(clearedInk.get(key) ?? []), new Map(keys.map((other) => [other, readKey(other)]))])
  for (const other of keys) writeKey(other, [])
}

export const canUndoInk = (location: InkLocation): boolean =>
  readStrokes(location).length > 0 || Boolean(clearedInk.get(formatKey(location))?.length)

/** Removes the last stroke. On a screen without strokes, it restores the ink that Clear has removed. */
export function undoInk(location: InkLocation): void {
  const key = formatKey(location)
  const strokes = readKey(key)
  if (strokes.length > 0) writeKey(key, strokes.slice(0, -1))
  else for (const [other, cleared] of clearedInk.get(key)?.pop() ?? []) writeKey(other, [...cleared, ...readKey(other)])
}

/** Follows the ink of another window, as the speaker view's preview must. Returns a cleanup function. */
export function watchInkOfOtherWindows(): () => void {
  // `DraftStore.watchOtherTabs` does not report a deleted value.
  const listener = ({ key }: StorageEvent) => key?.startsWith(storedInk.keyOf('')) && notifyOfChange()
  addEventListener('storage', listener)
  return () => removeEventListener('storage', listener)
}
