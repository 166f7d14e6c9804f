import type { ComponentProps } from 'react'
import { CARD_DENSITIES } from '../../../../scene/graphics/cardLayout.ts'
import { firstTextThatFits } from '../../../../scene/graphics/firstTextThatFits.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import { paintLine, TONES, type Tone } from '../../../../scene/graphics/tones.ts'
import { FigureCard } from '../../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../../ui/marks/LabeledBox.tsx'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { JOB_TEXT_SIZE } from '../../layout/jobLayout.ts'
import { bodyOfJobBox, jobBoxPadding } from '../../layout/text/boxText.ts'
import { isTaskPending, type TaskPlacementAndRetryStatus } from '../../model/attempts.ts'
import { documentOutlinePath, svgFillForReducer, toneOfReducer } from '../shapes.tsx'
import styles from './boxes.module.css'

/** The props that the boxes in all columns share. */
export interface JobBoxProps {
  box: PixelRect
  layout: JobLayout
  /** Whether the current event involves this box. */
  active: boolean
}

/** `folded` is a finished phase, `future` has not started, and `again` is a re-executed task or a backup task. */
type JobBoxLook = 'open' | 'folded' | 'future' | 'again' | 'lost'

const FRAMES: Readonly<Record<JobBoxLook, object>> = {
  open: {},
  folded: { fill: TONES.background.tint, stroke: 'none' },
  future: { strokeDasharray: '3 4', strokeWidth: 1.25 },
  again: { stroke: TONES.joining.line, strokeDasharray: '5 4', strokeWidth: 2.25 },
  lost: { fill: TONES.failed.tint, stroke: TONES.failed.line },
}

export const QUIET_JOB_TEXT = { size: JOB_TEXT_SIZE, tone: 'muted', weight: 550 } as const
export const JOB_TITLE_TEXT = { size: 14, tone: 'strong', weight: 650 } as const

/** The dotted line that leads the eye from one item of a row to the next. */
export const JOB_LEADER_LINE = { ...paintLine('faint', 2), strokeDasharray: '0.1 6', strokeLinecap: 'round' } as const

/** A short text at the right end of a box's title. */
export interface JobBoxNote {
  readonly text: string
  /** Replaces `text` if the notes do not fit. */
  readonly shortText?: string
  readonly tone: Tone
}

export interface JobBoxHeading {
  /** The first of these names that fits is drawn. */
  readonly names: readonly string[]
  /** The notes are drawn as far as they fit. */
  readonly notes?: readonly JobBoxNote[]
  readonly isQuiet?: boolean
}

interface JobBoxFrameProps extends JobBoxProps, ComponentProps<'g'> {
  heading?: JobBoxHeading | undefined
  look: JobBoxLook
  isFile?: boolean
  /** The reducer whose color the outline has. */
  reducer?: number
}

/** Lists the texts that a card can show for some notes, longest first. */
const listVersionsOfNotes = (notes: readonly JobBoxNote[]): string[] =>
  notes.flatMap((_, i) => {
    const shown = notes.slice(0, notes.length - i)
    return [shown.map(({ text }) => text), shown.map(({ text, shortText = text }) => shortText)].map((texts) =>
      texts.join(' · '),
    )
  })

/** Draws a split, a task or a file as a card. Its content is placed by the job's layout, which aligns all cards. */
export function JobBox(props: JobBoxFrameProps) {
  const { box, layout, active, look, isFile, reducer, heading, children, ...attributes } = props
  const { names = [], notes = [], isQuiet } = heading ?? {}
  const outline = reducer === undefined ? paintLine('faint', 1) : paintLine(toneOfReducer(reducer), 2)
  const paint = { ...outline, fill: TONES.strong.tint, strokeDasharray: 'none', ...FRAMES[look] }
  const frame = { className: styles.frame, ...paint }
  const padding = jobBoxPadding(box)
  const titleSize = (isQuiet ? QUIET_JOB_TEXT : JOB_TITLE_TEXT).size
  // A note about a failure or a backup matters more than the full name.
  const urgent = notes.findLast(({ tone }) => tone !== 'faint')
  const titleWidth = box.width - 2 * padding - (reducer === undefined ? 0 : 22)
  return (
    <g className={styles.box} data-look={look} data-active={active} {...attributes}>
      {isFile && <path {...frame} d={documentOutlinePath(box)} />}
      <FigureCard
        box={box}
        density={{ ...CARD_DENSITIES[1], padding, titleSize, lineHeight: 1.16 * layout.titleHeight - 1.2 * padding }}
        status={isQuiet ? 'empty' : 'plain'}
        frame={isFile ? { display: 'none' } : frame}
        title={urgent ? names : (firstTextThatFits(names, titleWidth, 1.04 * titleSize) ?? names.slice(-1))}
        note={listVersionsOfNotes(notes)}
        noteStyle={urgent && { tone: urgent.tone, weight: 600 }}
        swatch={reducer === undefined ? undefined : { fill: svgFillForReducer(reducer) }}
      >
        {/* The key replaces the content when the columns change their widths, so that it fades in afterward. */}
        <g key={layout.focus} className={styles.content}>
          {children}
        </g>
      </FigureCard>
    </g>
  )
}

/** Returns the small box that stands in the middle of a cell until its phase has data. */
export function placeholderInCell(cell: PixelRect, width = 104, height = 40): PixelRect {
  return rectCenteredAt(rectCenter(cell), Math.min(cell.width, width), Math.min(cell.height, height))
}

export function PlaceholderLabel({ box, text }: { box: PixelRect; text: string }) {
  return <BoxText box={box} {...QUIET_JOB_TEXT} text={[text]} />
}

/**
 * Returns the notes about a task's attempts: a crash, a re-execution or a backup.
 *
 * @param isWorkerNamed whether the frame around the task names its worker.
 */
export function notesAboutWorkers(
  { worker, down, lost, isLostWorkerDown, killed, byBackup, slow }: TaskPlacementAndRetryStatus,
  backupWorker: string | undefined,
  isWorkerNamed = false,
): JobBoxNote[] {
  const backup: JobBoxNote[] = backupWorker ? [{ text: `backup on ${backupWorker}`, tone: 'joining' }] : []
  if (down) return [{ text: `${worker} ✕`, tone: 'failed' }, ...backup]
  const failed = lost.at(-1)
  const loss: JobBoxNote[] =
    failed !== undefined && failed !== worker
      ? [
          {
            text: `lost on ${failed}`,
            ...(isLostWorkerDown && { shortText: `${failed} ✕` }),
            tone: worker ? 'faint' : 'failed',
          },
        ]
      : []
  if (worker === undefined) return loss
  const place = isWorkerNamed ? '' : ` on ${worker}`
  if (byBackup) {
    const original: JobBoxNote[] = killed === undefined ? loss : [{ text: `killed on ${killed}`, tone: 'faint' }]
    return [{ text: `backup${place}`, shortText: isWorkerNamed ? 'backup' : worker, tone: 'joining' }, ...original]
  }
  const notes: JobBoxNote[] = []
  if (failed !== undefined)
    notes.push({ text: `re-executed${place}`, shortText: isWorkerNamed ? 'again' : worker, tone: 'joining' })
  else if (!isWorkerNamed) notes.push({ text: `on ${worker}`, shortText: worker, tone: 'faint' })
  if (backupWorker === undefined && slow > 1) notes.push({ text: `${slow}× slower`, tone: 'failed' })
  return [...notes, ...backup, ...loss]
}

export function lookOfTask(task: TaskPlacementAndRetryStatus & { status: string; backup: unknown }): JobBoxLook {
  if (task.down) return 'lost'
  if (isTaskPending(task)) return 'future'
  return task.again || task.byBackup || task.backup !== undefined ? 'again' : 'open'
}

/** Draws a text wrapped into as many lines as fit under the title of a box. */
export function WrappedBoxText({ text, box, layout }: { text: string; box: PixelRect; layout: JobLayout }) {
  const { x, y, width, fontSize, maxLines } = bodyOfJobBox(box, layout, JOB_TEXT_SIZE)
  if (maxLines < 1) return null
  return <FigureText {...{ x, text, maxLines }} y={y + 8} width={width + 4} size={fontSize} tone="muted" />
}
