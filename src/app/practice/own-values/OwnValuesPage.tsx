import { ArrowRight } from 'lucide-react'
import { type ComponentType, type ReactElement, Suspense, use } from 'react'
import type { LabContents, LabPageProps, WorkedTablesProps } from '../../../labs/lab.ts'
import { ValuesForm } from '../../../labs/ValuesForm.tsx'
import { fillFields } from '../../../problems/definition.ts'
import { loadOwnValuesForm, type OwnValuesForm } from '../../../problems/ownValuesForm.ts'
import type { OwnValuesPage as PageDefinition } from '../../../problems/ownValuesPages.ts'
import type { SystemDefinition } from '../../../problems/system.ts'
import { SYSTEM_LOADERS } from '../../../problems/systems.ts'
import { isEmbedded } from '../../../store/embedded.ts'
import { useCurrentLectureStopStore, useIsQuestionOpen, useLectureTask } from '../../../store/presentedStop.ts'
import { openExerciseAsRun } from '../../../store/url/openExerciseAsRun.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ExerciseChoiceField } from '../../../ui/exercise/ExerciseFields.tsx'
import { NarrationOrLectureHeadline } from '../../../ui/narration/Narration.tsx'
import { getPlainNodeChipStyle } from '../../../ui/narration/NodeChip.tsx'
import { LabPageFrame } from '../../../ui/page/LabPageFrame.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { useScreenToggles } from '../../../ui/page/useScreenToggles.ts'
import { flushUrlState } from '../../../ui/page/useUrlState.ts'
import { PlayWithSystemButton } from '../../own-system/PlayWithSystemButton.tsx'
import { parseProblemHeadline } from '../parseProblemHeadline.ts'
import { describeAnswer, GivenValues, OwnAttempt, WorkedAnswer } from './OwnValuesAnswer.tsx'
import styles from './OwnValuesPage.module.css'
import { TeacherActionsContext } from './teacherActions.ts'
import { useOwnValues } from './useOwnValues.ts'

interface LoadedParts {
  readonly form: OwnValuesForm
  readonly system: SystemDefinition | undefined
  readonly Tables: ComponentType<WorkedTablesProps<never>> | undefined
}

export async function loadOwnValuesPage(
  page: PageDefinition,
  { workedTables }: LabContents,
): Promise<ComponentType<LabPageProps>> {
  const [form, system, Tables] = await Promise.all([
    loadOwnValuesForm(page),
    SYSTEM_LOADERS[page.topic]?.(),
    workedTables?.[page.id]?.(),
  ])
  return (props) => <OwnValuesPage {...props} {...{ form, system, Tables }} />
}

/** A problem with the user's own values: a short form, the answer as the headline, and the worked tables. */
function OwnValuesPage({ form, system, Tables, ...url }: LabPageProps & LoadedParts): ReactElement {
  const { state, solved, failure, isSolving, change, changeQuestion, setIsTrying } = useOwnValues(url, form, system)
  const { type, definition } = form.questionOf(state.question)
  const texts = fillFields(definition, state.typed)
  const isQuestionOpen = useIsQuestionOpen()
  const isInLecture = useCurrentLectureStopStore((stop) => stop.page !== undefined)
  const isTask = useLectureTask() !== undefined
  const { canExplore } = usePermissions()
  const needsControls = useScreenToggles().controls
  const renderTeacherActions = use(TeacherActionsContext)
  const problem = solved?.problem
  const scenario = failure.error === undefined ? problem?.scenario : undefined
  const questions = Object.keys(form.page.questions)
  const hidesAnswer = isQuestionOpen || state.isTrying
  const headline = problem && (hidesAnswer ? problem.headline : describeAnswer(problem))
  return (
    <LabPageFrame
      title="Own values"
      subtitle={type.title}
      aria-busy={isSolving}
      narration={
        <NarrationOrLectureHeadline
          sentence={parseProblemHeadline(headline ?? 'Correct the values to see the answer.')}
          toneOf={getPlainNodeChipStyle}
        />
      }
      actions={
        !isQuestionOpen && (
          <>
            {system && !isInLecture && !isEmbedded && (
              <PlayWithSystemButton
                {...{ system, definition }}
                topicId={form.page.topic}
                typed={state.typed}
                className={styles.action}
              />
            )}
            {canExplore && !isTask && (
              <Button className={styles.action} data-control onClick={() => setIsTrying(!state.isTrying)}>
                {state.isTrying ? 'Show the solution' : 'Let me try first'}
              </Button>
            )}
            {!state.isTrying && (
              <Button
                weight={scenario ? 'solid' : 'plain'}
                className={styles.action}
                data-control
                data-shown-to-audience
                disabled={scenario === undefined}
                onClick={() => {
                  flushUrlState()
                  // The user may click before the latest keystroke has been solved.
                  const latest = isSolving ? form.solve(state).problem?.scenario : scenario
                  if (latest) void openExerciseAsRun(() => latest)
                }}
              >
                Step through it
                <ArrowRight size={18} />
              </Button>
            )}
          </>
        )
      }
    >
      <div data-own-values={type.id}>
        <div className={styles.fields} data-aside={!(needsControls || isQuestionOpen) || undefined}>
          <ValuesForm
            {...{ definition, texts, failure }}
            isDisabled={isQuestionOpen}
            // A question depends on every value, so it hides none.
            hidesAdvanced={(isTask || !canExplore) && !isQuestionOpen}
            onChange={(name, text, isTyped) => change({ [name]: text }, isTyped)}
          >
            {questions.length > 1 && (isTask ? form.page.offersQuestionsInTask : canExplore) && !isQuestionOpen && (
              <ExerciseChoiceField
                label="Question"
                options={Object.fromEntries(questions.map((name) => [name, form.questionOf(name).type.title]))}
                value={state.question}
                onChange={changeQuestion}
              />
            )}
          </ValuesForm>
        </div>
        {problem && failure.error !== undefined && (
          <p className={styles.note}>This is the problem for your last valid input. Correct the values to update it.</p>
        )}
        {solved &&
          (isQuestionOpen ? (
            <GivenValues problem={solved.problem} />
          ) : state.isTrying ? (
            <OwnAttempt
              key={solved.query}
              id={`${type.id}/${solved.query}`}
              problem={{ ...solved.problem, type: type.id, seed: 0, code: undefined }}
            />
          ) : (
            <WorkedAnswer problem={solved.problem} Tables={Tables} onChange={(changes) => change(changes, false)} />
          ))}
        {!hidesAnswer && !isInLecture && (
          <div data-aside>
            <Suspense>
              {renderTeacherActions({ type, definition, texts, isInvalid: failure.error !== undefined && !isSolving })}
            </Suspense>
          </div>
        )}
      </div>
    </LabPageFrame>
  )
}
