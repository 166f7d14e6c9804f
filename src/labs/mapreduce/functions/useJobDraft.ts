import { useState } from 'react'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { draftOfConfig, type JobEditorDraft } from './jobDraft.ts'
import { loadJobDraft, saveJobDraft } from './jobDraftStorage.ts'

/** Changes the draft. If the change removes something, `removed` is a sentence that says so, and Undo is offered. */
export type EditJobDraft = (change: (old: JobEditorDraft) => JobEditorDraft, removed?: string) => void

interface JobDraftState {
  readonly draft: JobEditorDraft
  /** False if a reload of the page would lose a part of the draft. */
  readonly isStored: boolean
  /** The latest change, if it removed something. */
  readonly removal: { readonly message: string; undo(): void } | undefined
  readonly edit: EditJobDraft
  /** Call this when the draft has become part of the scenario. */
  forget(): void
}

/** The state of the job editor. Every change is saved, so closing the editor or the page loses nothing. */
export function useJobDraft(config: MapReduceConfig): JobDraftState {
  const [key] = useState(() => JSON.stringify([config.job, config.input !== undefined && 'pairs' in config.input]))
  const [draft, setDraft] = useState(() => loadJobDraft(key) ?? draftOfConfig(config))
  const [isStored, setStored] = useState(true)
  const [removal, setRemoval] = useState<JobDraftState['removal']>()
  const save = (next: JobEditorDraft) => {
    setStored(saveJobDraft(key, next))
    setDraft(next)
    setRemoval(undefined)
  }
  return {
    draft,
    isStored,
    removal,
    edit(change, removed) {
      // `draft` can be outdated, because a file may finish loading after the user has typed more.
      const latest = loadJobDraft(key) ?? draft
      save(change(latest))
      if (removed !== undefined) setRemoval({ message: removed, undo: () => save(latest) })
    },
    forget: () => void saveJobDraft(key, undefined),
  }
}
