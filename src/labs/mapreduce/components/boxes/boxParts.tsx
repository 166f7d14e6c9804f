import { sum } from 'd3-array'
import type { ComponentProps } from 'react'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import { paintLine, TONES, type Tone } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../../ui/marks/LabeledBox.tsx'
import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { JOB_TEXT_SIZE } from '../../layout/jobLayout.ts'
import { bodyOfJobBox, jobBoxPadding } from '../../layout/text/boxText.ts'
import { isTaskPending, type TaskPlacementAndRetryStatus } from '../../model/attempts.ts'
import { documentOutlinePath, toneOfReducer } from '../shapes.tsx'
import styles from './boxes.module.css'

/** The props that the boxes in all columns share. */
export interface JobBoxProps {
  box: PixelRect
  drawing: JobFigureAtStep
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

interface JobBoxFrameProps extends JobBoxProps, ComponentProps<'g'> {
  look: JobBoxLook
  isFile?: boolean
  /** The reducer whose color the outline has. */
  reducer?: number
}

/** Draws the outline of a box around its content. */
export function JobBox({
  box,
  drawing: { layout },
  active,
  look,
  isFile,
  reducer,
  children,
  ...attributes
}: JobBoxFrameProps) {
  const outline = reducer === undefined ? paintLine('faint', 1) : paintLine(toneOfReducer(reducer), 2)
  const frame = { className: styles.frame, ...outline, fill: TONES.strong.tint, ...FRAMES[look] }
  return (
    <g className={styles.box} data-look={look} data-active={active} {...attributes}>
      {isFile ? (
        <path {...frame} d={documentOutlinePath(box)} />
      ) : (
        <rect {...frame} {...box} rx={Math.min(10, box.height / 4)} />
      )}
      {/* The key replaces the content when the columns change their widths, so that it fades in afterward. */}
      <g key={layout.focus} className={styles.content}>
        {children}
      </g>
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

/** A short text at the right end of a box's title. */
export interface JobBoxNote {
  readonly text: string
  /** Replaces `text` if the notes do not fit. */
  readonly shortText?: string
  readonly isDispensable?: boolean
  readonly tone: Tone
}

interface JobBoxTitleProps {
  box: PixelRect
  layout: JobLayout
  /** The first of these names that fits is drawn. */
  names: readonly string[]
  /** The notes are drawn as far as they fit. */
  notes?: readonly JobBoxNote[]
  isQuiet?: boolean
  indent?: number
}

export const jobBoxTitleCenterY = (box: PixelRect, { titleHeight }: JobLayout): number =>
  box.y + Math.min(titleHeight * 0.58, box.height / 2)

export function JobBoxTitle({ box, layout, names, notes = [], isQuiet, indent = 0 }: JobBoxTitleProps) {
  const padding = jobBoxPadding(box)
  const style = isQuiet ? QUIET_JOB_TEXT : JOB_TITLE_TEXT
  const fits = (name: string, shown: readonly JobBoxNote[]) =>
    indent +
      estimateTextWidth(name, style.size) +
      sum(shown, ({ text }) => estimateTextWidth(text, JOB_TEXT_SIZE) + 10) <=
    box.width - 1.5 * padding
  // A note about a failure or a backup matters more than the full name.
  const urgent = notes.filter(({ tone }) => tone !== 'faint')
  // The new worker alone is better than an abbreviated name beside both workers.
  if (urgent[0]?.isDispensable && !fits(names[0] ?? '', urgent))
    return <JobBoxTitle {...{ box, layout, names, isQuiet, indent }} notes={urgent.slice(1)} />
  const name = names.find((text) => fits(text, urgent)) ?? names.find((text) => fits(text, [])) ?? ''
  const fitted = notes.map((note) =>
    fits(name, urgent.includes(note) ? urgent : notes) ? note : { ...note, text: note.shortText ?? note.text },
  )
  const shown = fitted.filter((_, i) => fits(name, fitted.slice(0, i + 1)))
  const y = jobBoxTitleCenterY(box, layout)
  return (
    <>
      <FigureText x={box.x + padding + indent} y={y} {...style} text={name} />
      <text x={box.x + box.width - padding} y={y + 0.35 * style.size} textAnchor="end" fontSize={JOB_TEXT_SIZE}>
        {shown.map(({ text, tone }, i) => (
          <tspan key={i} fill={TONES[tone].ink} fontWeight={tone === 'faint' ? undefined : 600}>
            {i > 0 ? ` · ${text}` : text}
          </tspan>
        ))}
      </text>
    </>
  )
}

/** Returns the notes about a task's workers: a crashed worker, the worker that took over, or a backup. */
export function notesAboutWorkers(
  { worker, down, lost, isLostWorkerDown, killed, byBackup, slow }: TaskPlacementAndRetryStatus,
  backupWorker: string | undefined,
): JobBoxNote[] {
  const backup: JobBoxNote[] = backupWorker ? [{ text: `backup on ${backupWorker}`, tone: 'joining' }] : []
  if (down) return [{ text: `${worker} ✕`, tone: 'failed' }, ...backup]
  const failed = lost.at(-1)
  const notes: JobBoxNote[] = []
  if (failed !== undefined && failed !== worker)
    notes.push({
      text: isLostWorkerDown ? `${failed} ✕` : `lost on ${failed}`,
      tone: 'failed',
      isDispensable: worker !== undefined,
    })
  if (worker === undefined) return notes
  if (byBackup) {
    notes.push({ text: `backup on ${worker}`, shortText: worker, tone: 'joining' })
    return killed === undefined ? notes : [...notes, { text: `killed on ${killed}`, tone: 'faint' }]
  }
  const place = failed === undefined ? 'on' : failed === worker ? 'again on' : 'now'
  notes.push(
    {
      text: `${place} ${worker}`,
      ...(failed !== undefined && { shortText: worker }),
      tone: failed === undefined ? 'faint' : 'joining',
    },
    ...backup,
  )
  if (backupWorker === undefined && slow > 1) notes.push({ text: `${slow}× slower`, tone: 'failed' })
  return notes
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
