import { groups } from 'd3-array'
import { capitalize } from '../../../engine/text/plural.ts'
import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { clamp, type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import styles from '../components/figure.module.css'
import { type BlockIconStyle, HdfsBlockIcon } from '../components/HdfsBlockIcon.tsx'
import { formatRackName } from '../model/placementReasons.ts'

export interface OverviewDatanode {
  readonly name: string
  readonly rack: string
  /** The reason why the datanode is down. */
  readonly failure?: string
  readonly isRestarting?: boolean
  /** A block has the same slot on every disk, so that its replicas line up. An empty slot has no look. */
  readonly slots: readonly { readonly id: string; readonly look?: BlockIconStyle }[]
}

/** Places the racks side by side, and the datanodes in their racks. Each rack has a footer for its name or for notes. */
export function layOutRackRow<Datanode extends OverviewDatanode>(
  datanodes: readonly Datanode[],
  area: PixelRect,
  footerHeight = 24,
) {
  const gap = clamp(area.width / 90, 3, 12)
  return groups(datanodes, ({ rack }) => rack).map(([name, members], i, all) => {
    const box = columnOfRect(area, all.length, 2 * gap, i)
    const inside = { ...padRect(box, -gap), height: box.height - gap - footerHeight }
    const cards = members.map((member, k) => ({ ...member, box: columnOfRect(inside, members.length, gap, k) }))
    return { name, box, cards }
  })
}

const titleHeightOf = (card: PixelRect) => (card.width > 100 ? 28 : 22)

export const formatOverviewTitle = (name: string, failure: string | undefined, card: PixelRect) =>
  firstTextThatFits([failure ? `${name}: ${failure}` : `Datanode ${name}`, name], card.width - 6, 15)

export function slotOnDisk(card: PixelRect, slotCount: number, index: number): PixelRect {
  const [top, inset] = [titleHeightOf(card), card.width > 70 ? 6 : 3]
  const disk = { ...padRect(card, -inset), y: card.y + top, height: card.height - top - inset }
  return rowOfRect(disk, slotCount, disk.height > 20 * slotCount ? 3 : 1, index)
}

interface RackOverviewProps {
  readonly racks: ReturnType<typeof layOutRackRow>
  readonly hasNames?: boolean
  /** False if a button takes the place of each datanode's title. */
  readonly hasTitles?: boolean
}

/** The racks of the main figure in one row, with the replicas of a few blocks. */
export function RackOverview({ racks, hasNames = true, hasTitles = true }: RackOverviewProps) {
  const size = (racks[0]?.box.width ?? 0) > 380 ? 15 : 13
  return racks.map(({ name, box, cards }) => (
    <g key={name}>
      <rect fill="var(--page)" {...box} rx={12} />
      {hasNames && (
        <BoxText
          box={{ ...box, y: box.y + box.height - 24, height: 24 }}
          size={size}
          weight={600}
          text={capitalize(formatRackName(name))}
        />
      )}
      {cards.map(({ name, box, failure, isRestarting, slots }) => (
        <g
          key={name}
          className={failure && `${styles.card} ${styles.down}`}
          data-static
          data-disk-failed={failure}
          data-off={isRestarting || undefined}
        >
          <rect className={styles.frame} {...box} rx={8} />
          {hasTitles && (
            <BoxText
              box={{ ...box, height: titleHeightOf(box) }}
              className={styles.name}
              size={size}
              tone="strong"
              weight={650}
              text={formatOverviewTitle(name, failure, box) ?? ''}
            />
          )}
          {slots.map(({ id, look }, i) => {
            const slot = slotOnDisk(box, slots.length, i)
            return look ? (
              <HdfsBlockIcon key={id} {...{ id, look }} box={slot} />
            ) : (
              <rect key={id} className={styles.free} {...slot} rx={3} />
            )
          })}
        </g>
      ))}
    </g>
  ))
}
