import { TriangleAlert } from 'lucide-react'
import { doAllResultChecksPass } from '../../../../engine/run/resultSnapshot.ts'
import { idsOfItems } from '../../../../engine/text/collections.ts'
import { stripHeadlineMarkup } from '../../../../narration/story/keyStepClaims.ts'
import type { LectureStopAnalysis } from '../analyzeLectureStop.ts'
import type { DraftItemId, DraftKeyStep, DraftLectureStop } from '../model/lectureDraft.ts'
import { DragHandle, getSelectRowButtonProps } from './DragHandle.tsx'
import { MoveAndRemoveButtons } from './FormControls.tsx'
import styles from './KeyStepListOfLectureStop.module.css'

interface Props {
  readonly stop: DraftLectureStop
  readonly selected: DraftItemId | undefined
  readonly analysis: LectureStopAnalysis | undefined
}

export function KeyStepListOfLectureStop({ stop, selected, analysis }: Props) {
  const ids = idsOfItems(stop.beats)
  return (
    <>
      <div className={styles.heading}>
        <h2>Key steps of this stop</h2>
        <MoveAndRemoveButtons id={stop.id} noun="stop" showsNoun />
      </div>
      <ol aria-label="Key steps of this stop">
        {stop.beats.map((keyStep, i) => {
          const { id } = keyStep
          const button = getSelectRowButtonProps(ids, id, selected)
          const problem = analysis && describeProblem(keyStep, analysis)
          return (
            <li key={id} className={styles.row} data-item={id} data-key-step-row>
              <button type="button" className={styles.select} {...button}>
                <b>{i + 1}</b> <span>{stripHeadlineMarkup(keyStep.claim)}</span>{' '}
                {problem && (
                  <small>
                    <TriangleAlert size={15} />
                    {problem}
                  </small>
                )}
              </button>
              <DragHandle
                id={id}
                name={`key step ${i + 1}`}
                dropSelector="[data-key-step-row]"
                tabIndex={button.tabIndex}
              />
            </li>
          )
        })}
      </ol>
    </>
  )
}

function describeProblem(keyStep: DraftKeyStep, { keySteps }: LectureStopAnalysis): string | undefined {
  const result = keySteps.get(keyStep.at)?.result
  if (result === undefined) return 'Step not found'
  return doAllResultChecksPass(keyStep, result) ? undefined : 'A check fails'
}
