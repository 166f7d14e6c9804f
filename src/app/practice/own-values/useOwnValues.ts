import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import type { LabPageProps } from '../../../labs/lab.ts'
import {
  changeExerciseField,
  type FormFailure,
  fillFields,
  type ProblemFieldTexts,
  readForm,
  type SolvedProblem,
} from '../../../problems/definition.ts'
import { changeOwnValuesQuestion, type OwnValuesForm, type OwnValuesState } from '../../../problems/ownValuesForm.ts'
import type { SystemDefinition } from '../../../problems/system.ts'
import { readSystemFromForm } from '../../../problems/systemTexts.ts'
import { readLastSystem, rememberSystem } from '../../../store/lastSystems.ts'
import { useCurrentLectureStopStore } from '../../../store/presentedStop.ts'
import { useValueAfterTyping } from '../../../ui/hooks/useValueAfterTyping.ts'
import { usePageState } from '../../../ui/page/usePageState.ts'

interface OwnValues {
  readonly state: OwnValuesState
  /** The problem of the last valid texts, with those texts as a query. */
  readonly solved: { readonly query: string; readonly problem: SolvedProblem } | undefined
  readonly failure: FormFailure
  /** Whether the user has typed since the texts were solved. */
  readonly isSolving: boolean
  change(texts: ProblemFieldTexts, isTyped: boolean): void
  changeQuestion(question: string): void
  setIsTrying(isTrying: boolean): void
}

/** Keeps the values of the form in the URL, and solves them when the typing pauses. */
export function useOwnValues(url: LabPageProps, form: OwnValuesForm, system: SystemDefinition | undefined): OwnValues {
  const { codec, page } = form
  const [state, update] = usePageState(url, codec)
  const [typedTexts, setTypedTexts] = useState<ProblemFieldTexts>()
  const query = codec.format({ ...state, isTrying: false })
  const solvedQuery = useValueAfterTyping(query, typedTexts === state.typed)
  const { solved, failure } = useMemo(() => {
    const { problem, ...failure } = form.solve(codec.read(solvedQuery))
    return { solved: problem && { query: solvedQuery, problem }, failure }
  }, [form, codec, solvedQuery])
  const [lastSolved, setLastSolved] = useState(solved)
  if (solved && solved !== lastSolved) setLastSolved(solved)
  const { definition } = form.questionOf(state.question)
  const systemFields = Object.keys(definition.fields).filter((name) => definition.fields[name] === system?.fields[name])

  const startWithLastSystem = useEffectEvent(() => {
    const last = readLastSystem(page.topic)
    // A lecture's screen without values shows the example.
    if (!last || Object.keys(state.typed).length > 0 || useCurrentLectureStopStore.getState().page) return
    // A field that the problem lacks can still decide its proposals, as the agents decide the totals of DRF.
    const hasSameMeaning = (name: string) => systemFields.includes(name) || !(name in definition.fields)
    update({ typed: Object.fromEntries(Object.entries(last).filter(([name]) => hasSameMeaning(name))) })
  })
  useEffect(() => startWithLastSystem(), [])

  function change(changes: ProblemFieldTexts, isTyped: boolean): void {
    const before = fillFields(definition, state.typed)
    const after = Object.entries(changes).reduce(
      (texts, [name, text]) => changeExerciseField(definition, texts, name, text),
      before,
    )
    const edited = Object.entries(after).filter(([name, text]) => name in changes || text !== before[name])
    const typed = { ...state.typed, ...Object.fromEntries(edited) }
    update({ typed })
    setTypedTexts(isTyped ? typed : undefined)
    if (!system) return
    const [old, now] = [state.typed, typed].map((texts) =>
      readSystemFromForm(system, definition, texts, readLastSystem(page.topic)),
    )
    if (now && !haveSameJsonText(old, now) && readForm(system, now).error === undefined) rememberSystem(page.topic, now)
  }

  const isOfQuestion = lastSolved && codec.read(lastSolved.query).question === state.question
  return {
    state,
    solved: solved ?? (isOfQuestion ? lastSolved : undefined),
    failure,
    isSolving: solvedQuery !== query,
    change,
    changeQuestion: (question) => update((old) => changeOwnValuesQuestion(form, old, question)),
    setIsTrying: (isTrying) => update({ isTrying }),
  }
}
