import { useMemo, useState } from 'react'
import { findById } from '../../../engine/text/collections.ts'
import {
  changeExerciseField,
  type ExerciseDefinition,
  type FormDefinition,
  fillFields,
  type ProblemField,
  type ProblemFieldTexts,
  withFallbackTexts,
} from '../../../problems/definition.ts'
import type { SystemDefinition } from '../../../problems/system.ts'
import { passSystemToForm } from '../../../problems/systemTexts.ts'
import { readLastSystem, rememberSystem } from '../../../store/lastSystems.ts'
import { type OwnSystem, readOwnSystem } from '../../lecture/editor/draftSystems.ts'

/** Problems share a value by sharing the field's object. Two fields with the same name may mean different things. */
export type TypedFields = ReadonlyMap<ProblemField, string>

export interface LoadedProblemType {
  /** The ID of the course topic. */
  readonly topic: string
  readonly definition: ExerciseDefinition
  readonly system: SystemDefinition | undefined
}

export interface ProblemValuesOptions extends LoadedProblemType {
  readonly draftSystems: readonly OwnSystem[]
  /** The values of the problem that is being changed, or of the draft's last problem if it has this type. */
  readonly earlier: ProblemFieldTexts | undefined
  readonly isNew: boolean
  readonly typed: TypedFields
  onType(typed: TypedFields): void
}

interface ProblemValues {
  readonly texts: ProblemFieldTexts
  /** The systems that fit this type of problem. */
  readonly offered: readonly OwnSystem[]
  /** Undefined unless the form has one of the offered systems. */
  readonly chosen: OwnSystem | undefined
  change(name: string, text: string): void
  chooseSystem(id: string): void
  /** Makes the form's system the start of the other forms in this tab. */
  remember(): void
}

const toTypedFields = ({ fields }: FormDefinition, texts: ProblemFieldTexts): TypedFields =>
  new Map(Object.entries(fields).flatMap(([name, field]) => (texts[name] === undefined ? [] : [[field, texts[name]]])))

const toTexts = ({ fields }: FormDefinition, typed: TypedFields): ProblemFieldTexts =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([name, field]) => (typed.has(field) ? [[name, typed.get(field) ?? '']] : [])),
  )

/** The texts of a problem's form in the editor. They start with the draft's last system. */
export function useProblemValues(options: ProblemValuesOptions): ProblemValues {
  const { topic, definition, system, draftSystems, earlier, isNew, typed, onType } = options
  const readSystem = (texts: ProblemFieldTexts) => system && readOwnSystem(topic, system, definition, texts)
  const shareSystem = (texts: ProblemFieldTexts = {}) => (system ? passSystemToForm(system, definition, texts) : {})
  const offered = draftSystems.filter((own) => own.topic === topic && readSystem(shareSystem(own.texts)))
  const [start, setStart] = useState(() => {
    const last = shareSystem(offered[0]?.texts ?? readLastSystem(topic))
    const values = earlier && withFallbackTexts(definition, earlier)
    // The last problem's node or key would not fit another system.
    const fits = values && readSystem(values)?.id === readSystem({ ...last, ...toTexts(definition, typed) })?.id
    return values && (fits || !isNew) ? values : last
  })
  const texts = useMemo(
    () => fillFields(definition, { ...start, ...toTexts(definition, typed) }),
    [definition, start, typed],
  )
  const current = readSystem(texts)
  const chosen = current && offered.find((own) => readSystem(shareSystem(own.texts))?.id === current.id)
  return {
    texts,
    offered,
    chosen,
    change(name, text) {
      const changed = Object.entries(changeExerciseField(definition, texts, name, text))
      const edited = Object.fromEntries(changed.filter(([field, value]) => field === name || value !== texts[field]))
      onType(new Map([...typed, ...toTypedFields(definition, edited)]))
    },
    chooseSystem(id) {
      const own = findById(offered, id)
      if (!own || !system) return
      setStart({})
      onType(new Map([...toTypedFields(system, own.texts), ...toTypedFields(definition, shareSystem(own.texts))]))
    },
    remember: () => current && rememberSystem(topic, (chosen ?? current).texts),
  }
}
