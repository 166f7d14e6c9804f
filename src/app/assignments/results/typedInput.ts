import { useEffect, useEffectEvent, useState } from 'react'
import { create } from 'zustand'
import { showErrorNotice, useNotices } from '../../../store/notices.ts'
import { useGrading } from './gradingStore.ts'

interface PendingInput {
  readonly typed: unknown
  /** The reason why the input is not accepted. */
  readonly error?: string
  /** The notice that has reported the error. */
  readonly noticeId?: number
}

/** The input that is typed but not applied, by assignment and field. It outlasts its field, such as in a closed dialog. */
const usePendingInputs = create<ReadonlyMap<string, PendingInput>>(() => new Map())

const getKey = (assignmentId: string | undefined, field: string) => `${assignmentId}\n${field}`

const askBeforeLeaving = (event: Event) => event.preventDefault()

function setPendingInput(key: string, input: PendingInput | undefined): void {
  const inputs = new Map(usePendingInputs.getState())
  const noticeId = inputs.get(key)?.noticeId
  if (noticeId !== undefined && noticeId !== input?.noticeId) useNotices.getState().dismiss(noticeId)
  if (input) inputs.set(key, input)
  else inputs.delete(key)
  usePendingInputs.setState(inputs, true)
  if (inputs.size > 0) addEventListener('beforeunload', askBeforeLeaving)
  else removeEventListener('beforeunload', askBeforeLeaving)
}

/** Discards the input in all fields of the chosen assignment. */
export function discardTypedInput(): void {
  const prefix = getKey(useGrading.getState().assignmentId, '')
  for (const key of usePendingInputs.getState().keys()) if (key.startsWith(prefix)) setPendingInput(key, undefined)
}

export interface TypedInput<Typed> {
  /** Undefined while the field shows the applied value. */
  readonly typed: Typed | undefined
  readonly error: string | undefined
  type(typed: Typed): void
  commit(): void
  discard(): void
}

/**
 * Holds what the teacher types into a field until `commit` applies it, or until the field disappears. Input that is
 * not accepted then gets a notice, and comes back with its field.
 *
 * @param field identifies the field within the assignment.
 * @param subject names the input in the notice, such as "the adjustment for s101".
 * @param apply returns the reason why the input is not accepted.
 */
export function useTypedInput<Typed>(
  field: string,
  subject: string,
  apply: (typed: Typed) => string | undefined,
): TypedInput<Typed> {
  const [assignmentId] = useState(() => useGrading.getState().assignmentId)
  const key = getKey(assignmentId, field)
  const pending = usePendingInputs((inputs) => inputs.get(key))
  const commit = () => {
    const input = usePendingInputs.getState().get(key)
    if (input === undefined) return
    // Dropped files can choose another assignment while the field has the focus.
    const isShown = useGrading.getState().assignmentId === assignmentId
    const error = isShown ? apply(input.typed as Typed) : 'The page has changed to another assignment.'
    setPendingInput(key, error === undefined ? undefined : { ...input, error })
  }
  const commitOrReport = useEffectEvent(() => {
    commit()
    const input = usePendingInputs.getState().get(key)
    if (input?.error === undefined || input.noticeId !== undefined) return
    const lines = [input.error, 'Open the field again to correct or delete your text.']
    setPendingInput(key, { ...input, noticeId: showErrorNotice(`Could not apply ${subject}`, lines) })
  })
  useEffect(() => () => commitOrReport(), [])
  return {
    typed: pending?.typed as Typed | undefined,
    error: pending?.error,
    type: (typed) => setPendingInput(key, { typed, ...(pending?.error !== undefined && { error: pending.error }) }),
    commit,
    discard: () => setPendingInput(key, undefined),
  }
}
