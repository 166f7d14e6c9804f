import { ChevronDown } from 'lucide-react'
import { type CSSProperties, memo, type ReactNode, useEffect, useRef, useState } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { lastPseudocodeLineId, type Step } from '../../engine/record/step.ts'
import type { StepNote } from '../../engine/record/stepNote.ts'
import type { PseudocodeLine, PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { maxOverItems } from '../../engine/text/collections.ts'
import { findPseudocodeLine } from '../../narration/stepSentence.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { useElementSize } from '../hooks/useElementSize.ts'
import { NodeChip, type NodeChipStyleGetter } from '../narration/NodeChip.tsx'
import { FeatureSlot } from '../slots.tsx'
import { useEditOptionsOfPseudocodeLine } from './lineVariant.ts'
import styles from './PseudocodeListing.module.css'

type ListedStep = Pick<Step, 'node' | 'notes'>

/**
 * Maps a line id to the nodes that are paused at that line, such as the threads in the threads lab. If a lab provides
 * this map, all procedures are shown, not only the running procedure.
 */
export type PausedNodesByPseudocodeLine = ReadonlyMap<string, readonly Address[]>

/** Space above the first line, in pixels. Must match the style sheet. */
const PADDING = 12

interface PseudocodeListingProps extends PseudocodeListingOptions {
  lastStep: ListedStep | undefined
  listing: readonly PseudocodeProcedure[]
  toneOf: NodeChipStyleGetter
  /** Replaces the signature of a listing that has one procedure. */
  heading?: ReactNode
}

export interface WaitingCaller {
  readonly procedure: PseudocodeProcedure
  readonly node: Address
}

/** Lets a lab show more procedures than the one that is running. */
export interface PseudocodeListingOptions {
  nodesAtLine?: PausedNodesByPseudocodeLine
  /** The name of the procedure to show in a step that runs no code. */
  idleProcedure?: string
  /** The names of procedures that belong together. If one of them is shown, all are. */
  procedureGroup?: readonly string[]
  /** The procedure that waits for the result of the running procedure, and the node on which it waits. */
  caller?: WaitingCaller
}

/** The pseudocode of the procedure that ran in a step, with the values that its lines computed. */
export function PseudocodeListing({
  lastStep,
  listing,
  toneOf,
  nodesAtLine,
  idleProcedure,
  procedureGroup = [],
  caller,
  heading,
}: PseudocodeListingProps) {
  const lineId = lastStep && lastPseudocodeLineId(lastStep)
  const running = lineId === undefined ? undefined : findPseudocodeLine(listing, lineId)?.procedure
  const current = running?.name ?? idleProcedure
  const names = procedureGroup.some((name) => name === current) ? procedureGroup : [current]
  const shown = listing
    .filter((procedure) => nodesAtLine !== undefined || names.includes(procedure.name))
    .map((procedure) => ({ procedure, step: procedure === running ? lastStep : undefined }))
  if (caller) shown.unshift({ procedure: caller.procedure, step: undefined })
  const others = listing.filter((other) => !shown.some(({ procedure }) => procedure === other))
  const shownRows = shown.reduce((rows, { procedure }) => rows + 1 + procedure.lines.length, 0)
  const rowsOfPanel = Math.min(PANEL_ROWS, listing.length + maxOverItems(listing, ({ lines }) => lines.length, 0))
  const columns = maxOverItems(
    shown.flatMap(({ procedure }) => procedure.lines),
    ({ text }) => text.length,
    0,
  )
  const box = useRef<HTMLElement>(null)
  const height = useElementSize(box)?.height
  // Scroll the running line into view if the pane is too short for the whole listing.
  useEffect(() => {
    const line = box.current?.querySelector<HTMLElement>('[aria-current]')
    if (lastStep === undefined || height === undefined || line == null || box.current === null) return
    const { offsetTop, offsetHeight } = line
    const start = (line.closest<HTMLElement>('[data-procedure]')?.offsetTop ?? 0) - PADDING
    // If the procedure fits from its start down to the running line, scroll to its start. Otherwise put the running
    // line at the bottom of the pane.
    const availableHeight = box.current.clientHeight - PADDING
    const fits = offsetTop + offsetHeight - start <= availableHeight
    const linesAbove = Math.floor(availableHeight / offsetHeight) - 1
    box.current.scrollTop = fits ? start : offsetTop - linesAbove * offsetHeight
  }, [lastStep, height])
  return (
    <section
      ref={box}
      className={styles.listing}
      style={{ '--rows': rowsOfPanel, '--columns': columns } as CSSProperties}
      aria-label="Pseudocode"
      data-listing
      data-compact={(listing.length > 1 && !nodesAtLine?.size) || undefined}
    >
      {shown.length === 0 && (
        <p className={styles.idle}>{lastStep === undefined ? 'No code has run yet.' : 'No code runs in this step.'}</p>
      )}
      {shown.map(({ procedure, step }) => (
        <div key={procedure.name} data-procedure={procedure.name}>
          <div className={styles.signature}>
            {heading ?? (
              <span className={procedure === caller?.procedure ? styles.skipped : undefined} translate="no">
                {procedure.signature}
              </span>
            )}
            {procedure === caller?.procedure && (
              <em>
                <NodeChip address={caller.node} tone={toneOf(caller.node)} /> is waiting
              </em>
            )}
            {step && (
              <em>
                {/* A node that pauses between lines may have blocked or finished in this step. */}
                {nodesAtLine ? 'last run by' : 'running on'}{' '}
                {step.node !== null && <NodeChip address={step.node} tone={toneOf(step.node)} />}
              </em>
            )}
          </div>
          {procedure.lines.map((line) => (
            <Line key={line.id} line={line} step={step} nodesHere={nodesAtLine && (nodesAtLine.get(line.id) ?? [])} />
          ))}
        </div>
      ))}
      {others.length > 0 && <OtherProcedures procedures={others} freeRows={PANEL_ROWS - shownRows} />}
    </section>
  )
}

/** The folded procedures fill the side panel up to this many rows, so that it keeps its height from step to step. */
const PANEL_ROWS = 10
const MIN_FOLDED_PROCEDURES = 2

function OtherProcedures({ procedures, freeRows }: { procedures: readonly PseudocodeProcedure[]; freeRows: number }) {
  const [showsAll, setShowsAll] = useState(false)
  // The button that shows all procedures needs a row too.
  const limit = procedures.length <= freeRows ? freeRows : Math.max(MIN_FOLDED_PROCEDURES, freeRows - 1)
  return (
    <div className={styles.others}>
      {procedures.slice(0, showsAll ? undefined : limit).map((procedure) => (
        <FoldedProcedure key={procedure.name} procedure={procedure} />
      ))}
      {procedures.length > limit && (
        <button type="button" className={`${styles.folded} ${styles.more}`} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Show fewer procedures' : 'Show all procedures'}
        </button>
      )}
    </div>
  )
}

/** A procedure that does not run in this step. Its lines open on demand. */
function FoldedProcedure({ procedure }: { procedure: PseudocodeProcedure }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <div>
      <button
        type="button"
        className={styles.folded}
        aria-expanded={isOpen}
        translate="no"
        onClick={() => setOpen(!isOpen)}
      >
        {procedure.signature}
        <ChevronDown size={14} />
      </button>
      {isOpen &&
        procedure.lines.map((line) => <Line key={line.id} line={line} step={undefined} nodesHere={undefined} />)}
    </div>
  )
}

const Line = memo(function Line({
  line,
  step,
  nodesHere,
}: {
  line: PseudocodeLine
  step: ListedStep | undefined
  nodesHere: readonly Address[] | undefined
}) {
  const notes = step?.notes.filter((note) => note.line === line.id) ?? []
  const running = step !== undefined && lastPseudocodeLineId(step) === line.id
  const skipped = notes.length === 0 && nodesHere === undefined
  const tone = running ? styles.running : skipped ? styles.skipped : ''
  const lineMutation = useEditOptionsOfPseudocodeLine(line.id)
  const { mutation, variant = 'own' } = lineMutation ?? {}
  const text = typeof variant === 'string' ? line.text : (mutation?.instead?.[variant.as] ?? line.text)
  const isDisabled = variant === 'out'
  const Text = isDisabled ? 's' : 'span'
  const isChanged = variant !== 'own'
  return (
    <div
      className={`${styles.lineContainer} ${tone} ${lineMutation ? styles.mutable : ''} ${isChanged ? styles.changed : ''}`}
    >
      <button
        type="button"
        className={styles.line}
        aria-current={running ? 'step' : undefined}
        title={isDisabled ? 'This line is disabled' : 'Go to the next step that runs this line'}
        onClick={() => goToNextRunOf(line.id)}
        data-line={line.id}
      >
        <Text className={styles[`indent${line.indent}`]} translate="no">
          {text}
        </Text>
        <LineResult note={notes.findLast((note) => note.value !== undefined)} lineText={text} />
        {nodesHere && nodesHere.length > 0 && (
          <span className={styles.here} title="These threads will run this line next, or are waiting at this line">
            {nodesHere.map((name) => (
              <b key={name} translate="no">
                {name}
              </b>
            ))}
          </span>
        )}
      </button>
      {lineMutation && <FeatureSlot name="ListingLineMenu" {...lineMutation} text={line.text} />}
    </div>
  )
})

/** Shows the value that a line computed. In a narrow pane, a condition shows only its outcome. */
function LineResult({ note, lineText }: { note: StepNote | undefined; lineText: string }) {
  if (note?.value === undefined) return null
  const value = shortenValue(note.value, lineText)
  if (note.outcome === undefined) return <em translate="no">{value}</em>
  return (
    <em>
      <span className={styles.condition} translate="no">
        {value}?
      </span>{' '}
      <span>{note.outcome ? 'yes' : 'no'}</span>
    </em>
  )
}

/** The maximum number of characters of a line and its value that fit in one row. */
const MAX_ROW_CHARACTERS = 38

/**
 * Shortens a value so that it fits beside its line of pseudocode. For example, "54 ∈ (42, 58]" becomes "∈ (42, 58]". If
 * the value would not fit even then, it is returned unchanged and wraps below the line.
 */
function shortenValue(value: string, lineText: string): string {
  const short = value.replace(/^(?:\D\S* is |\S+ (?=∈ ))/, '')
  const fits = (text: string) => lineText.length + text.length <= MAX_ROW_CHARACTERS
  return !fits(value) && fits(short) ? short : value
}

/** Moves the cursor to the next step that runs the line, wrapping around after the last such step. */
function goToNextRunOf(line: string): void {
  const opened = getVisibleRun()
  if (opened === undefined) return
  const runs = (step: Step) => step.notes.some((note) => note.line === line)
  const { steps } = opened.recording
  const found = steps.slice(opened.cursor).find(runs) ?? steps.find(runs)
  if (found !== undefined) jumpToStep(found.index)
}
