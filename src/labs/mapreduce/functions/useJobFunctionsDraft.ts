import { useState } from 'react'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { UserJobFunctions } from '../../../protocols/mapreduce/state.ts'

/** The contents of the three editors. */
export type JobFunctionsDraft = Required<Pick<UserJobFunctions, 'map' | 'combine' | 'reduce'>>

interface DraftState {
  readonly draft: JobFunctionsDraft
  /** The user's own functions, saved when the user loaded an example over them, so that they can be restored. */
  readonly replaced?: JobFunctionsDraft | undefined
}

/**
 * Edits that the user has not run yet, keyed by the job that was being edited. They are stored outside the form,
 * because any click outside the form closes it.
 */
const drafts = new Map<string, DraftState>()

/** The state of the form for a job's functions. Call `forget` when the draft has become part of the scenario. */
export function useJobFunctionsDraft(job: MapReduceConfig['job'], initial: JobFunctionsDraft) {
  const [key] = useState(() => JSON.stringify(job))
  const [state, setState] = useState<DraftState>(() => drafts.get(key) ?? { draft: initial })
  const update = (change: (old: DraftState) => DraftState) => {
    // Read the latest draft from `drafts`, not from `state`. Several editors may report changes before React renders
    // again, so `state` can be outdated.
    const next = change(drafts.get(key) ?? state)
    drafts.set(key, next)
    setState(next)
  }
  return { ...state, update, forget: () => drafts.delete(key) }
}
