import { type ReactElement, useRef, useState } from 'react'
import type { LectureStopWithOptionalId } from '../../../../engine/lecture/lectureIds.ts'
import { findById } from '../../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../../engine/text/errorMessage.ts'
import { CORE_TOPICS } from '../../../../labs/topics.ts'
import { fillFields, readForm } from '../../../../problems/definition.ts'
import { loadSystemLessonForm } from '../../../../problems/systemLessons.ts'
import { readLastSystem } from '../../../../store/lastSystems.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../../../ui/controls/LabeledSelect.tsx'
import { LessonValuesDialog } from '../../../own-system/LessonValuesDialog.tsx'
import type { AddableLectureStop } from '../builtInStops.ts'
import { createOwnRunStop } from '../ownRunStop.ts'
import { useDraftSystems } from '../useDraftSystems.ts'

const BUILT_IN_EXAMPLE = 'example'

interface StopAdder {
  /** False until the draft's systems are known. */
  readonly isReady: boolean
  /** The progress or the failure of the latest attempt. */
  readonly status: string | undefined
  readonly dialog: ReactElement | undefined
  /** Adds a lesson on the chosen system. If the lesson cannot run on that system, `dialog` says why. */
  add(choice: AddableLectureStop): void
  /** Names the teacher's system on which a lesson would run, or else its topic. */
  describe(choice: AddableLectureStop): string
  renderSystemChoices(choices: readonly AddableLectureStop[]): ReactElement[]
  renderOwnNumbersButton(choice: AddableLectureStop): ReactElement | undefined
}

/** The part that the editor's lists of built-in lessons and pages share. */
export function useStopAdder(onAdd: (stop: LectureStopWithOptionalId) => void): StopAdder {
  const systems = useDraftSystems()
  const [chosenIds, setChosenIds] = useState<Readonly<Record<string, string>>>({})
  const [status, setStatus] = useState<string>()
  const [dialog, setDialog] = useState<ReactElement>()
  const isAdding = useRef(false)
  const listSystems = (topic: string | undefined) => systems?.filter((system) => system.topic === topic) ?? []
  const findChosenSystem = (topic = '') =>
    topic in chosenIds ? findById(systems, chosenIds[topic]) : listSystems(topic)[0]

  /** @param load returns undefined if the user must first enter values. */
  async function addLoaded(title: string, load: () => Promise<LectureStopWithOptionalId | undefined>): Promise<void> {
    if (isAdding.current) return
    isAdding.current = true
    setStatus(`Adding “${title}”…`)
    try {
      const stop = await load()
      setStatus(undefined)
      if (stop) onAdd(stop)
    } catch (error) {
      setStatus(thrownErrorMessage(error))
    }
    isAdding.current = false
  }

  async function loadStop({ title, lesson, load }: AddableLectureStop, asksForValues: boolean) {
    const system = findChosenSystem(lesson?.topic)
    if (!lesson || !(system || asksForValues)) return load()
    const form = await loadSystemLessonForm(lesson)
    const initial = system?.texts ?? readLastSystem(lesson.topic) ?? {}
    const scenario = asksForValues ? undefined : readForm(form, fillFields(form, initial)).value
    if (scenario) return createOwnRunStop(scenario)
    const closeAndAdd = (create: AddableLectureStop['load']) => {
      setDialog(undefined)
      void addLoaded(title, create)
    }
    setDialog(
      <LessonValuesDialog
        {...{ form, initial }}
        title={`Use my numbers in “${title}”`}
        submitLabel="Add the lesson"
        onSubmit={(entered) => closeAndAdd(() => createOwnRunStop(entered))}
        onClose={() => setDialog(undefined)}
      >
        <Button onClick={() => closeAndAdd(load)}>Add the built-in example</Button>
      </LessonValuesDialog>,
    )
    return undefined
  }

  return {
    isReady: systems !== undefined,
    status,
    dialog,
    add: (choice) => void addLoaded(choice.title, () => loadStop(choice, false)),
    describe({ lesson, topic }) {
      const system = findChosenSystem(lesson?.topic ?? CORE_TOPICS.find(({ title }) => title === topic)?.id)
      if (system === undefined) return topic
      return lesson ? system.label : `${topic}, built-in example`
    },
    renderSystemChoices: (choices) =>
      CORE_TOPICS.filter(
        ({ id }) => listSystems(id).length > 0 && choices.some(({ lesson }) => lesson?.topic === id),
      ).map(({ id, title }) => (
        <LabeledSelect
          key={id}
          label={`System for ${title}`}
          options={{
            ...Object.fromEntries(listSystems(id).map((system) => [system.id, system.label])),
            [BUILT_IN_EXAMPLE]: 'The lesson’s built-in example',
          }}
          value={findChosenSystem(id)?.id ?? BUILT_IN_EXAMPLE}
          onChange={(chosen: string) => setChosenIds((old) => ({ ...old, [id]: chosen }))}
        />
      )),
    renderOwnNumbersButton: (choice) =>
      choice.lesson && (
        <Button
          weight="quiet"
          aria-label={`Use my numbers in “${choice.title}”`}
          onClick={() => void addLoaded(choice.title, () => loadStop(choice, true))}
        >
          Use my numbers…
        </Button>
      ),
  }
}
