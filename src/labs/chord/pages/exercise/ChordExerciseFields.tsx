import {
  CHORD_EXERCISE_ID_BITS_RANGE,
  type ChordExerciseForm,
  type ChordExerciseInput,
  findChordExerciseFieldErrors,
  parseChordExerciseIdentifier,
  parseExerciseKeys,
  parseExerciseNodes,
} from '../../../../page-models/chord/ring-exercise/exerciseForm.ts'
import {
  ExerciseChoiceField,
  ExerciseInlineField,
  ExerciseNumberField,
  ExerciseQuestionFields,
  ExerciseTextField,
} from '../../../../ui/exercise/ExerciseFields.tsx'
import type { PageStateUpdater } from '../../../../ui/page/usePageState.ts'

const FIRST_FINGERS = { '0': 'from 0', '1': 'from 1' } as const
const QUESTIONS = { lookup: 'Lookup', join: 'Node joins', fail: 'Node fails' } as const
const FINGER_RULES = { beforeKey: 'before the key', atMostKey: 'at or before the key' } as const

const formatIds = (ids: readonly number[]): string => ids.join(', ')

export function ChordExerciseFields({
  form,
  update,
}: {
  form: ChordExerciseForm
  update: PageStateUpdater<ChordExerciseInput>
}) {
  const conflicts = findChordExerciseFieldErrors(form)
  const maxId = 2 ** form.m - 1
  const bindId = (name: 'joins' | 'fails' | 'from' | 'key') => ({
    value: form[name],
    format: String,
    parse: parseChordExerciseIdentifier,
    conflict: conflicts[name],
    width: maxId < 1000 ? 52 : 22 + 10 * Math.max(5, String(maxId).length),
    onChange: (id: number) => update({ [name]: id }),
  })
  const bindList = (name: 'nodes' | 'keys') => ({
    value: form[name],
    format: formatIds,
    conflict: conflicts[name],
    onChange: (ids: readonly number[]) => update({ [name]: ids }),
  })
  return (
    <>
      <ExerciseNumberField
        label="ID bits (m)"
        value={form.m}
        {...CHORD_EXERCISE_ID_BITS_RANGE}
        onChange={(m) => update({ m })}
      />
      <ExerciseTextField
        label={`Nodes (IDs from 0 to ${maxId})`}
        width={356}
        parse={parseExerciseNodes}
        {...bindList('nodes')}
      />
      <ExerciseTextField label="Keys" width={200} parse={parseExerciseKeys} {...bindList('keys')} />
      <ExerciseChoiceField
        label="Fingers are numbered"
        options={FIRST_FINGERS}
        value={form.firstFinger === 1 ? '1' : '0'}
        onChange={(first) => update({ firstFinger: Number(first) })}
      />
      <ExerciseQuestionFields>
        <ExerciseChoiceField
          label="Question"
          options={QUESTIONS}
          value={form.question}
          onChange={(question) => update({ question })}
        />
        {form.question === 'join' && (
          <ExerciseInlineField label="Node that joins" before="Node" after="joins" {...bindId('joins')} />
        )}
        {form.question === 'fail' && (
          <ExerciseInlineField label="Node that fails" before="Node" after="fails" {...bindId('fails')} />
        )}
        {form.question === 'lookup' && (
          <ExerciseInlineField label="Look up key" before="Look up key" {...bindId('key')} />
        )}
      </ExerciseQuestionFields>
      {form.question === 'lookup' && (
        <ExerciseQuestionFields>
          <ExerciseChoiceField
            label="Follow the last finger"
            options={FINGER_RULES}
            value={form.rule}
            onChange={(rule) => update({ rule })}
          />
          <ExerciseInlineField label="Start at node" before="Start at node" {...bindId('from')} />
        </ExerciseQuestionFields>
      )}
    </>
  )
}
