import { useState } from 'react'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { UserJobFunctions } from '../../../protocols/mapreduce/state.ts'

/** The contents of the three editors. */
export type JobFunctionsDraft = Required<UserJobFunctions>

interface DraftState {
  readonly draft: JobFunctionsDraft
  /** The user's own functions, which an example has replaced in the editors. */
  readonly replaced?: JobFunctionsDraft | undefined
}

/**
 * Drafts that have not been run, keyed by the job that they started from. They outlive the form, which closes on any
 * outside click.
 */
const drafts = new Map<string, DraftState>()

/** The state of the form for a job's functions. Call `forget` when the draft has become part of the scenario. */
export function useJobFunctionsDraft(job: MapReduceConfig['job'], initial: JobFunctionsDraft) {
  const [key] = useState(() => JSON.stringify(job))
  const [state, setState] = useState<DraftState>(() => drafts.get(key) ?? { draft: initial })
  const update = (change: (old: DraftState) => DraftState) => {
    // The editors report changes one after another, before React renders again.
    const next = change(drafts.get(key) ?? state)
    drafts.set(key, next)
    setState(next)
  }
  return { ...state, update, forget: () => drafts.delete(key) }
}
