import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { TONES } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { memoizeMark } from '../../../../ui/marks/memoizeMark.ts'
import { ClickableWords } from '../../follow-word/ClickableWords.tsx'
import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import { jobBoxPadding } from '../../layout/text/boxText.ts'
import { layOutSplitText } from '../../layout/text/splitText.ts'
import { formatSplitLocation } from '../../model/inputSplits.ts'
import type { SplitData } from './boxData.ts'
import styles from './boxes.module.css'
import { JOB_TITLE_TEXT, JobBox, type JobBoxNote, type JobBoxProps, QUIET_JOB_TEXT } from './boxParts.tsx'

/** The title keeps this distance from the right edge, where the box has a slanted corner. */
const CORNER_MARGIN = 4

/** Returns the title of each split, in the longest form that fits all splits. */
export function chooseSplitTitles({ layout, viewModel: { splits, shape } }: JobFigureAtStep): string[] {
  const { isOpen, width: columnWidth } = layout.columns.split
  const box = { x: 0, y: 0, width: columnWidth - CORNER_MARGIN, height: 0 }
  const { size } = isOpen ? JOB_TITLE_TEXT : QUIET_JOB_TEXT
  const fits = (title: string) => estimateTextWidth(title, size) <= box.width - 2 * jobBoxPadding(box)
  // The user's code may treat each input file differently, so a narrow split prefers the file's name to its number.
  const hasSeveralFiles = (shape.own ?? shape.recorded) !== undefined && splits[0]?.file !== splits.at(-1)?.file
  const forms = [
    ...(hasSeveralFiles || shape.recorded ? [splits.map(({ index, file }) => `Split ${index}: ${file}`)] : []),
    ...(hasSeveralFiles ? [splits.map(({ file }) => file)] : []),
  ]
  return forms.find((titles) => titles.every(fits)) ?? splits.map(({ index }) => `Split ${index}`)
}

/** Draws an input split with its text. If the split ends inside a line, a bar marks its end. */
export const InputSplitBox = memoizeMark(function InputSplitBox({
  data,
  title,
  ...props
}: JobBoxProps & { data: SplitData; title: string }) {
  const { box, layout } = props
  const { split, shape, isTaskActive, isBorrowing, splitWorker } = data
  const { index, hosts, lostHosts } = split
  const { isOpen } = layout.columns.split
  const isStored = hosts.length > 0
  const { words, skipped, borrowed, labels } = layOutSplitText(split, shape.map, box, layout)
  const [end] = borrowed
  const others = hosts.filter((host) => host !== splitWorker)
  const isWorkerNamed =
    isStored && splitWorker !== undefined && layout.workerLabels.map.top + layout.workerLabels.map.left > 0
  const location = isWorkerNamed ? `also on ${others.join(', ')}` : formatSplitLocation(split)
  const hasLocation = !isStored || (isOpen && (others.length > 0 || !isWorkerNamed))
  const notes: JobBoxNote[] = hasLocation
    ? [{ text: location, ...(!isStored && { shortText: 'missing' }), tone: 'faint' }]
    : []
  const missingLook = lostHosts.length > 0 ? 'lost' : 'future'
  return (
    <JobBox
      {...props}
      isFile
      heading={{ names: [title], notes, isQuiet: !isOpen }}
      look={!isStored ? missingLook : isOpen ? 'open' : 'folded'}
      data-split={index}
      data-stored={isStored}
    >
      {isTaskActive &&
        skipped.map(({ x, y, width, height }) => (
          <rect key={`${x} ${y}`} fill={TONES.changed.tint} {...{ x, y, width, height }} />
        ))}
      <g className={styles.skippedWords}>
        <ClickableWords words={skipped} />
      </g>
      {borrowed.map((area) => (
        <rect key={area.y} fill={isBorrowing ? TONES.changed.tint : 'var(--sunken)'} {...area} />
      ))}
      <ClickableWords words={words} />
      {end && <path className={styles.splitEnd} d={`M${end.x} ${end.y - 1}v${end.height + 2}`} />}
      {labels.map((label) => (
        <FigureText key={label.text} {...label} {...QUIET_JOB_TEXT} />
      ))}
    </JobBox>
  )
})
