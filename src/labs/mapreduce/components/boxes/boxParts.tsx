import { sum } from 'd3-array'
import type { ComponentProps } from 'react'
import { estimateTextWidth, wrapText } from '../../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { bodyOfJobBox, jobBoxPadding } from '../../layout/text/boxText.ts'
import { isTaskPending, type TaskPlacementAndRetryStatus } from '../../model/attempts.ts'
import { CenteredText, documentOutlinePath } from '../shapes.tsx'
import ink from '../textStyles.module.css'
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

interface JobBoxFrameProps extends JobBoxProps, ComponentProps<'g'> {
  look: JobBoxLook
  isFile?: boolean
}

/** Draws the outline of a box around its content. */
export function JobBox({ box, drawing: { layout }, active, look, isFile, children, ...attributes }: JobBoxFrameProps) {
  return (
    <g className={styles.box} data-look={look} data-active={active} {...attributes}>
      {isFile ? (
        <path className={styles.frame} d={documentOutlinePath(box, layout.zoom)} />
      ) : (
        <rect className={styles.frame} {...box} rx={Math.min(10 * layout.zoom, box.height / 4)} />
      )}
      {/* The key replaces the content when the columns change their widths, so that it fades in afterward. */}
      <g key={layout.focus} className={styles.content}>
        {children}
      </g>
    </g>
  )
}

/** Returns the small box that stands in the middle of a cell until its phase has data. */
export function placeholderInCell(cell: PixelRect, { zoom }: JobLayout, width = 104, height = 40): PixelRect {
  return rectCenteredAt(rectCenter(cell), Math.min(cell.width, width * zoom), Math.min(cell.height, height * zoom))
}

export function PlaceholderLabel({ box, layout, text }: { box: PixelRect; layout: JobLayout; text: string }) {
  const fontSize = layout.fontSizes.text
  return (
    <CenteredText box={box} className={ink.quiet} textAnchor="middle" fontSize={fontSize}>
      {estimateTextWidth(text, fontSize) <= box.width && text}
    </CenteredText>
  )
}

/** A short text at the right end of a box's title. */
export interface JobBoxNote {
  readonly text: string
  /** Replaces `text` if the notes do not fit. */
  readonly shortText?: string
  readonly isDispensable?: boolean
  readonly tone: 'faint' | 'strong' | 'struck' | 'greenInk'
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
  const { fontSizes, zoom } = layout
  const padding = jobBoxPadding(box, layout)
  const fontSize = isQuiet ? fontSizes.text : fontSizes.title
  const fits = (name: string, shown: readonly JobBoxNote[]) =>
    indent +
      estimateTextWidth(name, fontSize) +
      sum(shown, ({ text }) => estimateTextWidth(text, fontSizes.text) + 10 * zoom) <=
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
  const y = jobBoxTitleCenterY(box, layout) + fontSize * 0.355
  return (
    <>
      <text className={isQuiet ? ink.quiet : ink.strong} x={box.x + padding + indent} y={y} fontSize={fontSize}>
        {name}
      </text>
      <text x={box.x + box.width - padding} y={y} textAnchor="end" fontSize={fontSizes.text}>
        {shown.map(({ text, tone }, i) => (
          <tspan key={i} className={ink[tone]}>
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
  const backup: JobBoxNote[] = backupWorker ? [{ text: `backup on ${backupWorker}`, tone: 'greenInk' }] : []
  if (down) return [{ text: `${worker} ✕`, tone: 'struck' }, ...backup]
  const failed = lost.at(-1)
  const notes: JobBoxNote[] = []
  if (failed !== undefined && failed !== worker)
    notes.push({
      text: isLostWorkerDown ? `${failed} ✕` : `lost on ${failed}`,
      tone: 'struck',
      isDispensable: worker !== undefined,
    })
  if (worker === undefined) return notes
  if (byBackup) {
    notes.push({ text: `backup on ${worker}`, shortText: worker, tone: 'greenInk' })
    return killed === undefined ? notes : [...notes, { text: `killed on ${killed}`, tone: 'faint' }]
  }
  const place = failed === undefined ? 'on' : failed === worker ? 'again on' : 'now'
  notes.push(
    {
      text: `${place} ${worker}`,
      ...(failed !== undefined && { shortText: worker }),
      tone: failed === undefined ? 'faint' : 'greenInk',
    },
    ...backup,
  )
  if (backupWorker === undefined && slow > 1) notes.push({ text: `${slow}× slower`, tone: 'struck' })
  return notes
}

export function lookOfTask(task: TaskPlacementAndRetryStatus & { status: string; backup: unknown }): JobBoxLook {
  if (task.down) return 'lost'
  if (isTaskPending(task)) return 'future'
  return task.again || task.byBackup || task.backup !== undefined ? 'again' : 'open'
}

/** Draws a text wrapped into as many lines as fit under the title of a box. */
export function WrappedBoxText({ text, box, layout }: { text: string; box: PixelRect; layout: JobLayout }) {
  const { x, y, width, fontSize, maxLines } = bodyOfJobBox(box, layout, layout.fontSizes.text)
  if (text === '' || maxLines < 1) return null
  return wrapText(text, width + 4, fontSize, maxLines).map((line, i) => (
    <text key={i} className={ink.faint} x={x} y={y + fontSize * (1.25 * i + 1)} fontSize={fontSize}>
      {line}
    </text>
  ))
}
