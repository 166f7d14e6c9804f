import { sort } from 'd3-array'
import { NO_RESOURCES, resourcesEqual, sumResources } from '../../../protocols/mesos/resources.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import { formatResourcesInWords } from '../text.ts'
import {
  closeOfferAnswerEditor,
  convertOfferAnswerToAction,
  editUnsentOfferAnswer,
  getUnusedOfferedResources,
  type OfferAnswerEditorPartProps,
  previewPlacementOfDraggedTask,
} from './draft.ts'
import styles from './OfferAnswerEditor.module.css'

/** If the offer has more agents than this, the table of declined resources shows one row with their total. */
const MAX_ROWS = 4

/**
 * Summarizes the user's answer to an offer, and shows the button that sends it. The summary lists the tasks to launch,
 * the resources to decline, and how long the master should not offer those resources again.
 */
export function OfferAnswerSummary({ answer, draft, labelOf }: OfferAnswerEditorPartProps) {
  const { places, over, refuse_s } = draft
  const launches = Object.entries(places)
  const left = [...getUnusedOfferedResources(answer, places)]
  const preview = previewPlacementOfDraggedTask(answer, draft)
  const times = sort(new Set([0, answer.refuse_s, 60]))
  // A lecture's task is about placing tasks, so it keeps the default time.
  const isTask = useLectureTask() !== undefined
  return (
    <div className={styles.stub}>
      <h2>Your answer</h2>
      <p className={styles.launches}>
        {launches.length === 0
          ? 'No tasks placed yet'
          : launches.map(([task, agent]) => `${labelOf(task)} on ${agent}`).join(', ')}
      </p>
      <Table caption="Resources to decline" isCompact alignRight="values">
        {left.length <= MAX_ROWS ? (
          left.map(([agent, remaining]) => {
            const previewed = agent === over && preview?.isPossible ? preview.left : remaining
            return (
              <tr key={agent} data-changed={!resourcesEqual(previewed, remaining)}>
                <th scope="row">{agent}</th>
                <td>{resourcesEqual(previewed, NO_RESOURCES) ? 'nothing' : formatResourcesInWords(previewed)}</td>
              </tr>
            )
          })
        ) : (
          <tr>
            <th scope="row">{left.length} agents</th>
            <td>{formatResourcesInWords(sumResources(left.map(([, remaining]) => remaining)))}</td>
          </tr>
        )}
      </Table>
      {!isTask && (
        <fieldset className={styles.refuse}>
          <legend>Block these resources for</legend>
          {times.map((seconds) => (
            <button
              key={seconds}
              type="button"
              aria-pressed={refuse_s === seconds}
              onClick={() => editUnsentOfferAnswer({ refuse_s: seconds })}
            >
              {seconds === 60 ? '1 min' : `${seconds} s`}
            </button>
          ))}
        </fieldset>
      )}
      <Button
        weight="solid"
        data-send=""
        onClick={() => {
          if (performAction(convertOfferAnswerToAction(answer, draft))) closeOfferAnswerEditor()
        }}
      >
        {launches.length === 0 ? 'Decline the offer' : 'Launch tasks'}
      </Button>
    </div>
  )
}
