import { useEffect, useMemo, useRef, useState } from 'react'
import { haveSameJsonText } from '../../engine/text/canonical.ts'
import {
  type ArchivedCodeDraft,
  type CodeDraft,
  type CodeDraftStore,
  hasLargeInputFiles,
  withoutLargeInputFiles,
} from '../../store/drafts/CodeDraftStore.ts'
import { getRunBeingEdited } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { formatLink } from '../../store/url/link.ts'

/** Changes the draft. If the change removes something, `removed` is a sentence that says so, and Undo is offered. */
export type CodeDraftUpdater<Draft> = (change: (old: Draft) => Draft, removed?: string) => void

interface CodeDraftState<Draft> {
  readonly draft: Draft
  readonly earlierDrafts: readonly ArchivedCodeDraft<Draft>[]
  /** A warning, present if the browser could not save all of the draft. */
  readonly storageWarning: string | undefined
  /** The latest change, if it removed something. */
  readonly removal: { readonly message: string; undo(): void } | undefined
  readonly edit: CodeDraftUpdater<Draft>
  /** Adds the draft to the earlier drafts. Call it before replacing the user's code. */
  keepAsEarlier(): void
  /** Present while the editor shows an earlier draft. Deletes that draft, and offers Undo. */
  readonly deleteEarlier: (() => void) | undefined
  /** Calls `applyDraft`, which puts the draft into the open scenario, and then removes the draft from the editor. */
  finish(applyDraft: () => void): void
}

const STORAGE_WARNINGS = {
  all: 'Draft not saved: the browser’s storage is full or blocked. Copy your code before you close the page.',
  input: 'Your code is saved, but the input files do not fit into the browser’s storage.',
  lostInput: 'The browser could not store the input files of this draft. Add them again.',
}

const fitsInLink = ({ source, scenario }: LoadedRun): boolean =>
  formatLink({ source, scenario, tree: { branches: [] }, branch: 0, cursor: 0 }) !== undefined

/**
 * The state of an editor dialog. Every change is saved, and the editor follows the changes that other tabs make.
 *
 * @param unedited the draft that equals the open scenario.
 */
export function useCodeDraft<Draft extends CodeDraft>(
  store: CodeDraftStore<Draft>,
  id: string,
  unedited: Draft,
): CodeDraftState<Draft> {
  const [draft, setDraft] = useState(() => store.read(id) ?? unedited)
  // Edits start from the newest draft, not from `draft`. The user may type more while a file is still loading.
  const latest = useRef(draft)
  const [earlierDrafts, setEarlierDrafts] = useState(() => store.listEarlier())
  const [removal, setRemoval] = useState<CodeDraftState<Draft>['removal']>()
  const show = (next: Draft) => {
    latest.current = next
    setDraft(next)
    setRemoval(undefined)
  }
  useEffect(() => store.watchOtherTabs(id, () => show(store.read(id) ?? latest.current)))
  const save = (next: Draft) => {
    if (next.files === undefined && haveSameJsonText(next, unedited)) store.delete(id)
    else store.write(id, next, latest.current)
    show(next)
  }
  // A map, because the draft is looked up at every keystroke and the list has no limit.
  const earlierByJson = useMemo(
    () => new Map(earlierDrafts.map((item) => [JSON.stringify(item.draft), item])),
    [earlierDrafts],
  )
  const shownEarlier = earlierByJson.get(JSON.stringify(withoutLargeInputFiles(draft)))
  const deleteEarlier = ({ savedAt }: ArchivedCodeDraft<Draft>) => {
    store.deleteEarlier(savedAt)
    setEarlierDrafts(store.listEarlier())
    // If the editor kept the code, choosing another draft would add it to the list again.
    save(unedited)
    const undo = () => {
      store.keepAsEarlier(draft, savedAt.getTime())
      setEarlierDrafts(store.listEarlier())
      save(draft)
    }
    setRemoval({ message: 'Deleted the draft.', undo })
  }
  const unsavedPart = store.findUnsavedPart(id)
  return {
    draft,
    // Earlier drafts are saved without large input files. Add the current files to those drafts, so that the user does
    // not lose the files by restoring an earlier draft.
    earlierDrafts: hasLargeInputFiles(draft)
      ? earlierDrafts.map((item) => ({ ...item, draft: { ...item.draft, files: item.draft.files ?? draft.files } }))
      : earlierDrafts,
    storageWarning: unsavedPart && STORAGE_WARNINGS[unsavedPart],
    removal,
    edit(change, removed) {
      const before = latest.current
      save(change(before))
      if (removed !== undefined) setRemoval({ message: removed, undo: () => save(before) })
    },
    keepAsEarlier() {
      store.keepAsEarlier(latest.current)
      setEarlierDrafts(store.listEarlier())
    },
    deleteEarlier: shownEarlier && (() => deleteEarlier(shownEarlier)),
    finish(applyDraft) {
      const before = getRunBeingEdited()
      applyDraft()
      const run = getRunBeingEdited()
      // The draft stays if the edit was refused, or if the user typed in another tab while the code was being checked.
      if (run === undefined || run.scenario === before?.scenario || latest.current !== draft) return
      const isInUrl = run === getRunOfMainSession() && fitsInLink(run)
      // Keep a draft with large input files unless the URL holds them. Otherwise they would be lost when the tab
      // closes.
      if (isInUrl || !hasLargeInputFiles(draft)) store.delete(id)
      if (!isInUrl && !haveSameJsonText(draft, unedited)) store.keepAsEarlier(draft)
    },
  }
}
