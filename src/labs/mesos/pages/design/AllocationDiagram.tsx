import { range } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  EXAMPLE_RESOURCE_KINDS,
  type ExampleAllocation,
  type ExampleOffer,
  type FrameworkWithOneTaskSize,
  MANUAL_OFFER_CLUSTER,
} from '../../../../page-models/mesos/design/manualOffers.ts'
import { MAX_EXAMPLE_OFFERS } from '../../../../page-models/mesos/design/urlState.ts'
import { formatResourceShare } from '../../../../protocols/mesos/resources.ts'
import { clamp, type PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { MesosLabel, MesosTitle } from '../../components/figureParts.tsx'
import { getFrameworkColors, getStyleOfExampleFramework } from '../../model/frameworkStyle.ts'
import { formatAmountInWords, formatResourcesInWords } from '../../text.ts'
import styles from './MesosDesignPage.module.css'
import { formatRuleMeasure } from './offerExplanations.ts'

const SHORT_MEASURE_NAMES = { turns: 'tasks', sum: 'sum', drf: 'larger share' }
const RESOURCE_NOUNS = { cpus: 'CPUs', mem_gb: 'memory' }

function colorsOf({ name }: FrameworkWithOneTaskSize) {
  const { base, ink } = getFrameworkColors(getStyleOfExampleFramework(name))
  return { base, ink, fill: `color-mix(in oklab, ${base} 64%, var(--paper))` }
}

interface AllocationDiagramProps {
  size: ElementSize
  allocation: ExampleAllocation
  /** The offer that the master is about to make. Without it, the diagram shows the result. */
  current: ExampleOffer | undefined
  explanation: { title: string; text: string; isWrong?: boolean }
  /** Whether the user applies the rule. The diagram then neither marks the compared shares nor the fixed half. */
  isManual?: boolean
  onSelect?: ((offer: number) => void) | undefined
}

/** Hadoop fills each resource from the left and Pregel from the right, so the middle marks the fixed halves. */
export function AllocationDiagram(props: AllocationDiagramProps) {
  const { size, allocation, current, explanation, isManual } = props
  const { width, height } = size
  const isWide = width > 600
  const growth = isWide ? clamp((height - 240) / 180, 0, 1.3) : 0
  const between = (min: number, max: number) => min + growth * (max - min)
  const [fontSize, line, barHeight, gap] = [between(13, 16), between(17, 25), between(24, 52), between(3, 20)]
  const top = between(0, 14)
  const barsY = top + 2 * line + gap
  const offersY = barsY + 2 * (line + barHeight) + 6 + gap
  const offersHeight = between(54, 88)
  const textY = offersY + offersHeight + between(3, 12)
  const frameworks = current?.before ?? allocation.frameworks
  const showsHalf = !isManual && !current
  return (
    <>
      {frameworks.map((framework, side) => {
        const { name, task, tasks, fixed, held, share } = framework
        const { ink } = colorsOf(framework)
        const text = {
          x: side ? width - 2 : 2,
          anchor: side ? 'end' : 'start',
          width: width / 2,
          size: fontSize,
        } as const
        const needs = formatResourcesInWords(task)
        const runs = `Runs ${formatCount(tasks, 'task')}`
        const isLoser = showsHalf && tasks < fixed
        return (
          <g key={name} data-framework={name}>
            <MesosLabel
              {...text}
              y={top + line / 2}
              text={[`${name}: each task needs ${needs.replace(',', ' and')}`, `${name}: ${needs}`]}
              size={between(13, 18)}
              fill={ink}
              hasBoldPrefix
            />
            <MesosLabel
              {...text}
              y={top + 1.5 * line}
              text={
                showsHalf
                  ? [`${isLoser ? '✕' : '✓'} ${runs}, and a fixed half fits ${fixed}`, `${runs}, half fits ${fixed}`]
                  : runs
              }
              {...(isLoser && { fill: 'var(--fail-ink)', weight: 650 })}
            />
            {EXAMPLE_RESOURCE_KINDS.map((kind, row) => {
              const fraction = held[kind] / MANUAL_OFFER_CLUSTER[kind]
              const { rule } = allocation
              const isCompared = !isManual && (rule === 'sum' || (rule === 'drf' && fraction === share))
              const percent = formatResourceShare(fraction)
              return (
                <MesosLabel
                  key={kind}
                  {...text}
                  y={barsY + line / 2 + row * (line + 2 * barHeight + 6)}
                  text={isWide ? `${percent} of the ${RESOURCE_NOUNS[kind]}` : percent}
                  {...(isCompared && { weight: 700, fill: ink })}
                />
              )
            })}
          </g>
        )
      })}
      {EXAMPLE_RESOURCE_KINDS.map((kind, row) => (
        <g key={kind}>
          <AllocatedResourceBar
            {...{ kind, frameworks, fontSize }}
            next={current?.served}
            marksHalf={!isManual}
            box={{ x: 0, y: barsY + line + row * (barHeight + 6), width, height: barHeight }}
          />
          <MesosTitle
            x={width / 2}
            y={barsY + line / 2 + row * (line + 2 * barHeight + 6)}
            text={formatAmountInWords(kind, MANUAL_OFFER_CLUSTER[kind]) + (row ? ' of memory' : '')}
            size={fontSize}
            anchor="middle"
          />
        </g>
      ))}
      <OfferTable {...props} fontSize={between(13, 15)} box={{ x: 0, y: offersY, width, height: offersHeight }} />
      <foreignObject y={textY} width={width} height={Math.max(height - textY, 50)}>
        <p className={styles.explanation} data-small={growth < 0.4 || undefined}>
          <b data-wrong={explanation.isWrong || undefined}>{explanation.title}</b> {explanation.text}
        </p>
      </foreignObject>
    </>
  )
}

interface AllocatedResourceBarProps {
  kind: keyof typeof MANUAL_OFFER_CLUSTER
  frameworks: ExampleAllocation['frameworks']
  /** The framework whose next task is drawn dashed. */
  next?: FrameworkWithOneTaskSize | undefined
  marksHalf?: boolean
  box: PixelRect
  /** A thumbnail has no text. */
  fontSize?: number
}

export function AllocatedResourceBar({ kind, frameworks, next, marksHalf, box, fontSize }: AllocatedResourceBarProps) {
  const unit = box.width / MANUAL_OFFER_CLUSTER[kind]
  const slot = (x: number, width: number) => ({ ...box, x: x + 1.5, width: width - 3, rx: Math.min(6, width / 5) })
  const countOf = (framework: FrameworkWithOneTaskSize) => framework.tasks + Number(framework === next)
  const [left = 0, right = 0] = frameworks.map((framework) => countOf(framework) * framework.task[kind])
  return (
    <g data-bar={kind}>
      {range(left, MANUAL_OFFER_CLUSTER[kind] - right).map((i) => (
        <rect key={i} {...slot(i * unit, unit)} className={styles.inner} />
      ))}
      {frameworks.flatMap((framework, side) =>
        range(countOf(framework)).map((i) => {
          const width = framework.task[kind] * unit
          const x = side ? box.width - (i + 1) * width : i * width
          const { base, fill } = colorsOf(framework)
          const label = `${framework.name[0]}${i + 1}`
          const dashed = { fill: 'var(--paper)', stroke: base, strokeWidth: 2, strokeDasharray: '6 4' }
          return (
            <g key={label}>
              <rect {...slot(x, width)} {...(i < framework.tasks ? { fill } : dashed)} />
              {fontSize && (
                <MesosTitle
                  x={x + width / 2}
                  y={box.y + box.height / 2}
                  text={[label]}
                  width={width - 2}
                  size={fontSize}
                  anchor="middle"
                />
              )}
            </g>
          )
        }),
      )}
      {/* The line has a gap, so that it crosses no label. */}
      {marksHalf && (
        <path
          className={styles.rule}
          d={`M${box.width / 2} ${box.y}V${box.y + box.height / 2 - 10}m0 20V${box.y + box.height}`}
        />
      )}
    </g>
  )
}

/** One column for each offer, with the two numbers that the rule compared. The served framework's cell is filled. */
function OfferTable(props: AllocationDiagramProps & { box: PixelRect; fontSize: number }) {
  const { allocation, current, onSelect, box, fontSize } = props
  const { rule, offers, frameworks, mistake } = allocation
  const isWide = box.width > 600
  const gutter = isWide ? 11.5 * fontSize : 16
  const [pitch, row] = [(box.width - gutter) / MAX_EXAMPLE_OFFERS, box.height / 3]
  const made = current ? offers.indexOf(current) + 1 : offers.length
  return (
    <g transform={`translate(0 ${box.y})`}>
      {isWide && <MesosLabel x={2} y={row / 2 + 1} text="Offer" size={fontSize} fill="var(--ink-3)" />}
      {frameworks.map((framework, side) => (
        <MesosTitle
          key={side}
          x={2}
          y={(side + 1.5) * row}
          text={isWide ? `${framework.name}’s ${SHORT_MEASURE_NAMES[rule]}` : framework.name.charAt(0)}
          size={fontSize}
          fill={colorsOf(framework).ink}
        />
      ))}
      {range(MAX_EXAMPLE_OFFERS).map((i) => {
        const offer = i < made ? offers[i] : undefined
        const isWrong = offer !== undefined && offer === mistake
        const text = { x: pitch / 2, width: pitch, size: fontSize, anchor: 'middle' } as const
        return (
          // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users choose the offer with the slider
          <g
            key={i}
            transform={`translate(${gutter + i * pitch} 0)`}
            className={onSelect && styles.offerColumn}
            data-wrong-offer={isWrong ? i + 1 : undefined}
            onClick={() => onSelect?.(offer && offer === current ? MAX_EXAMPLE_OFFERS + 1 : i + 1)}
          >
            <rect
              width={pitch}
              height={box.height + 2}
              rx={6}
              fill={isWrong ? 'var(--fail-tint)' : 'transparent'}
              stroke={isWrong ? 'var(--fail)' : offer && offer === current ? 'var(--ink)' : 'none'}
              strokeWidth={2}
            />
            <MesosLabel
              {...text}
              y={row / 2 + 1}
              text={String(i + 1)}
              fill={isWrong ? 'var(--fail-ink)' : 'var(--ink-3)'}
            />
            {offer?.before.map((framework, side) => {
              const isServed = framework === offer.served
              const value = formatRuleMeasure(rule, framework)
              return (
                <g key={side} transform={`translate(0 ${(side + 1) * row})`}>
                  {isServed && (
                    <rect
                      x={isWide ? 4 : 1}
                      width={pitch - (isWide ? 8 : 2)}
                      height={row - 1}
                      rx={5}
                      fill={colorsOf(framework).fill}
                    />
                  )}
                  <MesosLabel
                    {...text}
                    y={row / 2}
                    width={Infinity}
                    text={pitch > 40 ? value : value.replace('%', '')}
                    {...(isServed && { weight: 650, fill: 'var(--ink)' })}
                  />
                </g>
              )
            })}
          </g>
        )
      })}
    </g>
  )
}
