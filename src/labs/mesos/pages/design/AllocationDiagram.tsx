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
import { clamp, type PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../../ui/marks/LabeledBox.tsx'
import { MESOS_TITLE } from '../../components/figureParts.tsx'
import { ShareBar } from '../../components/ShareBar.tsx'
import { fillShareBar, getShareBarPart, type ShareBarTask } from '../../layout/shareBar.ts'
import { getFrameworkColors, getStyleOfExampleFramework } from '../../model/frameworkStyle.ts'
import { formatAmountInWords, formatResourcesInWords } from '../../text.ts'
import styles from './MesosDesignPage.module.css'
import { formatExampleShare, formatRuleMeasure } from './offerExplanations.ts'
import { PANEL_PAINT } from './panel.tsx'

const colorsOf = ({ name }: FrameworkWithOneTaskSize) => getFrameworkColors(getStyleOfExampleFramework(name))
const tintOf = (framework: FrameworkWithOneTaskSize, percent = 28) =>
  `color-mix(in oklab, ${colorsOf(framework).line} ${percent}%, var(--paper))`

interface AllocationDiagramProps {
  size: ElementSize
  allocation: ExampleAllocation
  /** The offer that the master is about to make. Without it, the diagram shows the result. */
  current: ExampleOffer | undefined
  explanation: { title: string; text: string; isWrong?: boolean }
  /** Whether the user applies the rule. The diagram then leaves out the fixed half. */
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
  const [fontSize, line, barHeight, gap] = [between(13, 16), between(17, 25), between(28, 60), between(3, 18)]
  const top = between(0, 14)
  const barsY = top + 2 * line + gap
  const labelHeight = line + 6
  const barY = (row: number) => barsY + labelHeight + row * (barHeight + 6)
  const offersY = barY(2) + line + gap
  const offersHeight = between(30, 38)
  const textY = offersY + offersHeight + between(3, 12)
  const frameworks = current?.before ?? allocation.frameworks
  const { rule } = allocation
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
        const sum = `sum of shares ${formatRuleMeasure('sum', framework)}`
        const fractionOf = (kind: keyof typeof held) => held[kind] / MANUAL_OFFER_CLUSTER[kind]
        const dominant = EXAMPLE_RESOURCE_KINDS.findLast((kind) => fractionOf(kind) === share)
        const isLoser = showsHalf && tasks < fixed
        return (
          <g key={name} data-framework={name}>
            <FigureText
              {...text}
              y={top + line / 2}
              text={[`${name}: each task needs ${needs.replace(',', ' and')}`, `${name}: ${needs}`]}
              size={between(13, 18)}
              fill={ink}
              hasBoldPrefix
            />
            <FigureText
              {...text}
              y={top + 1.5 * line}
              text={
                showsHalf
                  ? [`${isLoser ? '✕' : '✓'} ${runs}, and a fixed half fits ${fixed}`, `${runs}, half fits ${fixed}`]
                  : rule === 'sum'
                    ? [`${runs}, ${sum}`, sum]
                    : runs
              }
              {...(current && rule !== 'drf' && { fill: ink, weight: 700 })}
              {...(isLoser && { fill: 'var(--fail-ink)', weight: 650 })}
            />
            {EXAMPLE_RESOURCE_KINDS.map((kind, row) => {
              const isCompared = tasks > 0 && (rule === 'sum' || (rule === 'drf' && kind === dominant))
              const percent = formatExampleShare(fractionOf(kind))
              const total = formatAmountInWords(kind, MANUAL_OFFER_CLUSTER[kind])
              const length = (side ? -1 : 1) * (fractionOf(kind) * width - 4)
              const [edge, tick] = row ? [barY(2) - 4, 4] : [barY(0) - 2, -4]
              return (
                <g key={kind}>
                  {isCompared && (
                    <path
                      d={`M${text.x} ${edge}v${tick}h${length}v${-tick}`}
                      fill="none"
                      stroke={ink}
                      strokeWidth={2}
                    />
                  )}
                  <FigureText
                    {...text}
                    y={edge + tick * (1.2 + line / 8)}
                    text={`${percent} of ${total}${row && isWide ? ' of memory' : ''}`}
                    {...(isCompared ? { weight: 700, fill: ink } : { fill: 'var(--ink-3)' })}
                  />
                </g>
              )
            })}
          </g>
        )
      })}
      {EXAMPLE_RESOURCE_KINDS.map((kind, row) => (
        <AllocatedResourceBar
          key={kind}
          {...{ kind, frameworks, fontSize }}
          next={current?.served}
          reservesHalf={rule === 'drf'}
          marksHalf={!isManual}
          box={{ x: 0, y: barY(row), width, height: barHeight }}
        />
      ))}
      {!isManual && (
        <FigureText
          {...MESOS_TITLE}
          x={width / 2}
          y={barY(0) - 7 - line / 2}
          text={isWide ? '50%: a fixed half' : '50%'}
          size={fontSize}
          anchor="middle"
        />
      )}
      <OfferChips {...props} fontSize={between(13, 15)} box={{ x: 0, y: offersY, width, height: offersHeight }} />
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
  /** Whether to tint the free part of the half of the framework `next`. */
  reservesHalf?: boolean
  box: PixelRect
  /** A small bar has no labels. */
  fontSize?: number
}

export function AllocatedResourceBar(props: AllocatedResourceBarProps) {
  const { kind, frameworks, next, marksHalf, reservesHalf, box, fontSize } = props
  const capacity = MANUAL_OFFER_CLUSTER[kind]
  const [fromLeft = [], fromRight = []] = frameworks.map((framework) =>
    range(framework.tasks + Number(framework === next)).map((i): ShareBarTask => {
      const identity = getStyleOfExampleFramework(framework.name)
      return {
        identity,
        label: identity.letters + (i + 1),
        amount: framework.task,
        state: i < framework.tasks ? 'allocated' : 'next',
      }
    }),
  )
  const bar = fillShareBar({ kind, capacity, box }, fromLeft, fromRight)
  const freeCells = range(...bar.free).map((i) => {
    const isReserved = reservesHalf && next && frameworks[Number(i >= capacity / 2)] === next
    return { ...getShareBarPart(bar, i, i + 1), fill: isReserved ? tintOf(next) : undefined }
  })
  return (
    <>
      <ShareBar
        {...{ bar, freeCells }}
        drawCaption={({ label, box }) =>
          fontSize && <BoxText {...MESOS_TITLE} box={box} text={[label]} size={fontSize} />
        }
      />
      {/* The line has a gap, so that it crosses no label. */}
      {marksHalf && (
        <path
          {...PANEL_PAINT.rule}
          d={`M${box.width / 2} ${box.y - 6}V${box.y + box.height / 2 - (fontSize ? 10 : 0)}m0 ${fontSize ? 20 : 0}V${box.y + box.height + 6}`}
        />
      )}
    </>
  )
}

/** One numbered chip for each offer so far, in the color of the framework that got the offer. */
function OfferChips(props: AllocationDiagramProps & { box: PixelRect; fontSize: number }) {
  const { allocation, current, onSelect, box, fontSize } = props
  const { offers, mistake } = allocation
  const gutter = 3.6 * fontSize
  const pitch = Math.min(box.height + 2, (box.width - gutter) / MAX_EXAMPLE_OFFERS)
  // A figure without a selection may ask for a prediction, so it hides the later offers.
  const shown = current && !onSelect ? offers.slice(0, offers.indexOf(current) + 1) : offers
  return (
    <g transform={`translate(0 ${box.y + box.height / 2})`}>
      {shown.length > 0 && <FigureText x={2} y={0} text="Offers" size={fontSize} />}
      {shown.map((offer, i) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: the page handles the up and down arrow keys
        <g
          key={i}
          transform={`translate(${gutter + (i + 0.5) * pitch} 0)`}
          className={onSelect && styles.offerChip}
          data-wrong-offer={offer === mistake ? i + 1 : undefined}
          onClick={() => onSelect?.(offer === current ? MAX_EXAMPLE_OFFERS + 1 : i + 1)}
        >
          <circle
            r={0.42 * pitch}
            fill={tintOf(offer.served, offer === current ? 64 : 28)}
            stroke={offer === mistake ? 'var(--fail)' : offer === current ? 'var(--ink)' : 'none'}
            strokeWidth={2}
          />
          <FigureText {...MESOS_TITLE} x={0} y={0} text={String(i + 1)} size={fontSize} anchor="middle" />
        </g>
      ))}
    </g>
  )
}
