import { DraftStore } from '../../../store/drafts/DraftStore.ts'

/** One entry in the list of drafts. The menus need only this list, so it is stored separately from the drafts. */
export interface DraftListEntry {
  readonly id: string
  readonly title: string
  /** The title of the lecture that the draft started as. Older drafts lack this field. */
  readonly originalTitle?: string
  /** False for an unchanged copy, which is discarded when the user starts another draft. */
  readonly isEdited: boolean
  readonly isAssignment?: boolean
}

/** The parts of a stored draft. They are not validated yet. */
interface StoredLectureDraft {
  /** The draft as a valid lecture file. Fields that exceed their length limit are truncated. */
  readonly file?: unknown
  readonly originalClaims?: unknown
  /** The full text of each field that is truncated in `file`. */
  readonly longTexts?: unknown
}

export const lectureDraftStore = new DraftStore<StoredLectureDraft>('draft.', Object)

/** The stored list of drafts. The whole list is a single value, stored under the id `''`. */
export const lectureDraftListStore = new DraftStore('drafts', (list) =>
  (list as DraftListEntry[]).filter(({ id, title }) => typeof id === 'string' && typeof title === 'string'),
)

/** Lists the drafts in this browser, most recently changed first. */
export function listLectureDrafts(): DraftListEntry[] {
  // If the storage was full, it may hold a draft without its entry, or an entry without its draft.
  const ids = new Set(lectureDraftStore.listIds())
  const listed = (lectureDraftListStore.read('') ?? []).filter(({ id }) => ids.delete(id))
  return [...listed, ...[...ids].map((id) => ({ id, title: '', isEdited: true }))]
}

export const formatTitleOrUntitled = ({ title }: { readonly title: string }): string => title.trim() || 'Untitled'
