import { create } from 'zustand'
import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { selectStudentParts } from '../../engine/lecture/studentLecture.ts'
import { type InkStroke, readInk } from '../../loading/stored/readInk.ts'
import { DraftStore, unsavedDrafts } from '../../store/drafts/DraftStore.ts'
import { isStorageShared } from '../../store/drafts/isStorageShared.ts'
import { encryptedStorage, privateStorage } from '../../store/drafts/privateStorage.ts'
import { useLecture } from '../lecture/lectureStore.ts'
import { isPrivateLecture } from '../lecture/privateLectures.ts'

/** Ink is stored apart from lectures and runs, so that no link, file or export can contain it. */
const storedInk = new DraftStore<readonly InkStroke[]>('ink.', readInk, privateStorage)

/** Writes the ink of the screens that students get, which needs no password. */
const plainInk = new DraftStore<readonly InkStroke[]>('ink.', readInk)

const PASSWORD_NOTICE = {
  kind: 'info',
  title: 'This drawing is not saved',
  lines: ['Students do not get this page, so its ink needs your password. A reload clears the drawing.'],
} as const

/** Counts the changes of the stored ink, so that components read it again. */
export const useInkVersion = create(() => 0)

const notifyOfChange = (): void => useInkVersion.setState((version) => version + 1, true)

/** Identifies the ink of one screen or board. `document` is its lecture, run or page. */
export interface InkLocation {
  readonly document: string
  readonly screen: string
}

/** A lecture or run has one board, so that the lecturer can return to a drawing from any screen. */
export const BOARD_SCREEN = '(board)'

const formatKey = ({ document, screen }: InkLocation): string => `${document}#${screen}`

const readKey = (key: string): readonly InkStroke[] => storedInk.read(key) ?? []

/** Returns a test for the ink on screens that students do not get. The name of a screen starts with its stop's ID. */
function createPrivacyTest(lecture: LectureDocument | undefined): (key: string) => boolean {
  if (!isStorageShared || lecture === undefined || !isPrivateLecture(lecture)) return () => false
  const prefix = formatKey({ document: `lecture/${lecture.id}`, screen: '' })
  const sections = lecture.assignment ? [] : selectStudentParts(lecture).sections
  const shownIds = [BOARD_SCREEN, ...sections.flatMap(({ id, stops }) => [id, ...stops.map((stop) => stop.id)])]
  return (key) => key.startsWith(prefix) && !shownIds.includes(key.slice(prefix.length).split('/')[0] ?? '')
}

const isEncrypted = (key: string): boolean => encryptedStorage.findLock(storedInk.keyOf(key)) !== undefined

/** Encrypts the ink of the screens that students do not get, and decrypts the rest. The password must be known. */
export function protectInk(lecture: LectureDocument): void {
  const keys = listKeysOfDocument({ document: `lecture/${lecture.id}`, screen: '' })
  if (keys.length === 0) return
  const isPrivate = createPrivacyTest(lecture)
  for (const key of keys) {
    const strokes = isPrivate(key) !== isEncrypted(key) || storedInk.isUnsaved(key) ? storedInk.read(key) : undefined
    if (strokes) (isPrivate(key) ? storedInk : plainInk).write(key, strokes, false)
  }
}

function writeKey(key: string, strokes: readonly InkStroke[]): void {
  const isPrivate = isEncrypted(key) || createPrivacyTest(useLecture.getState().lecture)(key)
  const notice = isPrivate && encryptedStorage.needsPassword ? PASSWORD_NOTICE : undefined
  // Saving the user's own work may open a browser prompt, which must not appear in front of a class.
  if (strokes.length > 0) (isPrivate ? storedInk : plainInk).write(key, strokes, false, notice)
  // Without the password, the teacher has seen only the strokes that are not saved.
  else if (encryptedStorage.findMissingLock(storedInk.keyOf(key))) unsavedDrafts.delete(storedInk.keyOf(key))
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
