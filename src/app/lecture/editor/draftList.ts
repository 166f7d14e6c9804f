import { create } from 'zustand'
import { type DraftListEntry, readDraftList } from '../../../loading/stored/readDraftList.ts'
import { DraftStore } from '../../../store/drafts/DraftStore.ts'
import { privateStorage } from '../../../store/drafts/privateStorage.ts'

/** The parts of a stored draft. They are not validated yet. */
interface StoredLectureDraft {
  /** The draft as a valid lecture file. Fields that exceed their length limit are truncated. */
  readonly file?: unknown
  readonly originalClaims?: unknown
  /** The full text of each field that is truncated in `file`. */
  readonly longTexts?: unknown
}

/** Reads every draft, and writes the private drafts. */
export const lectureDraftStore = new DraftStore<StoredLectureDraft>('draft.', Object, privateStorage)

/** Writes the drafts that need no password. */
export const plainDraftStore = new DraftStore<StoredLectureDraft>('draft.', Object)

/** The stored list of drafts. The whole list is a single value, stored under the id `''`. */
export const lectureDraftListStore = new DraftStore('drafts', (list) => list)

/** Lists the drafts in this browser, most recently changed first. */
export const listLectureDrafts = (): DraftListEntry[] =>
  readDraftList(lectureDraftListStore.read(''), lectureDraftStore.listIds(), (id) => lectureDraftStore.read(id)?.file)

/** A component that reads drafts calls this hook, so that it renders again after a change in this or another tab. */
export const useLectureDraftsRevision = create<number>()(() => 0)

export const announceDraftChange = (): void => useLectureDraftsRevision.setState((revision) => revision + 1, true)

// An edit changes a draft, and a deletion changes the list.
if (typeof addEventListener === 'function')
  for (const store of [lectureDraftStore, lectureDraftListStore]) store.watchOtherTabs(announceDraftChange)

export const formatTitleOrUntitled = ({ title }: { readonly title: string }): string => title.trim() || 'Untitled'
