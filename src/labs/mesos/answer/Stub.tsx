import { formatResources, NO_RESOURCES, resourcesEqual, sumResources } from '../../../protocols/mesos/resources.ts'
import { performAction } from '../../../store/perform.ts'
import { Button } from '../../../ui/Button.tsx'
import type { OpenAnswer } from '../picture/answers.ts'
import styles from './AnswerSheet.module.css'
import { actionOf, changeDraft, type Draft, effectOf, leaveAnswer, leftOf } from './draft.ts'

/** With more agents, the table shows only their total. */
const MOST_ROWS = 4

/**
 * Summarizes the answer to the master: the launched tasks, the declined resources and the filter time. Contains the
 * send button.
 */
export function Stub({ answer, draft, labelOf }: { answer: OpenAnswer; draft: Draft; labelOf(task: string): string }) {
  const { places, held, over, refuse_s } = draft
  const launches = Object.entries(places)
  const left = [...leftOf(answer, places)]
  const tried = held === undefined || over === undefined ? undefined : effectOf(answer, places, held, over)
  const times = [...new Set([0, answer.refuse_s, 60])].sort((a, b) => a - b)
  return (
    <div className={styles.stub}>
      <h2>Your answer</h2>
      <p className={styles.launches}>
        {launches.length === 0
          ? 'No tasks placed yet'
          : launches.map(([task, agent]) => `${labelOf(task)} on ${agent}`).join(', ')}
      </p>
      <table>
        <caption>Resources to decline</caption>
        <tbody>
          {left.length <= MOST_ROWS ? (
            left.map(([agent, room]) => {
              const then = agent === over && tried?.isPossible ? tried.left : room
              return (
                <tr key={agent} data-changed={!resourcesEqual(then, room)}>
                  <th scope="row">{agent}</th>
                  <td>{resourcesEqual(then, NO_RESOURCES) ? 'nothing' : formatResources(then)}</td>
                </tr>
              )
            })
          ) : (
            <tr>
              <th scope="row">{left.length} agents</th>
              <td>{formatResources(sumResources(left.map(([, room]) => room)))}</td>
            </tr>
          )}
        </tbody>
      </table>
      <fieldset className={styles.refuse}>
        <legend>Block these resources for</legend>
        {times.map((seconds) => (
          <button
            key={seconds}
            type="button"
            aria-pressed={refuse_s === seconds}
            onClick={() => changeDraft({ refuse_s: seconds })}
          >
            {seconds === 60 ? '1 min' : `${seconds} s`}
          </button>
        ))}
      </fieldset>
      <Button
        weight="solid"
        data-send=""
        onClick={() => {
          if (performAction(actionOf(answer, draft))) leaveAnswer()
        }}
      >
        {launches.length === 0 ? 'Decline the offer' : 'Launch tasks'}
      </Button>
    </div>
  )
}
