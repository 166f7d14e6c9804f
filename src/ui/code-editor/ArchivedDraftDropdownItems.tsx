import type { ArchivedCodeDraft } from '../../store/drafts/CodeDraftStore.ts'

/** The options of a `select` that restores an earlier draft. The value of an option is the index of its draft. */
export function ArchivedDraftDropdownItems({ drafts }: { drafts: readonly ArchivedCodeDraft<unknown>[] }) {
  return drafts.map(({ savedAt }, index) => (
    <option key={index} value={index}>
      Draft of {savedAt.toLocaleString('en', { dateStyle: 'medium', timeStyle: 'medium' })}
    </option>
  ))
}
