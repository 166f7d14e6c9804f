import { memo } from 'react'
import type { Recording } from '../../../engine/record/recording.ts'
import { notationOf } from '../../../narration/notationOf.ts'
import type { NarratableProtocol } from '../../../narration/stepSentence.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import { Table } from '../../table/Table.tsx'
import { describeStepEvent, formatSimulatedTime } from '../timelineText.ts'

type DiagramTableProps = { recording: Recording; first: number; last: number; names: NarratableProtocol }

/** The space-time diagram as a table for screen readers, with a row for each step in the window. */
export const ScreenReaderEventTable = memo(function ScreenReaderEventTable({
  recording,
  first,
  last,
  names,
}: DiagramTableProps) {
  const steps = recording.steps.slice(Math.max(0, first - 1), last)
  // The div is hidden instead of the table itself, because Firefox would still show the caption of a hidden table.
  return (
    <div className="visually-hidden">
      <Table
        caption={`Events in steps ${formatStepNumber(recording, first)} to ${formatStepNumber(recording, last)}`}
        titles={['Step', 'Time', 'Event']}
        rows={steps.map((step) => [
          formatStepNumber(recording, step.index),
          formatSimulatedTime(step.time_us),
          notationOf(names, recording).write(describeStepEvent(step, names, recording.frame(step.index))),
        ])}
      />
    </div>
  )
})
