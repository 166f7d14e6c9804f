import { type ReactNode, use } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { useSession } from '../../store/session/session.ts'
import { useChosenNode } from '../../store/view.ts'
import { Button } from '../controls/Button.tsx'
import type { MenuItem } from '../menus/ContextMenu.tsx'
import { NodeChip, type NodeChipStyle } from '../narration/NodeChip.tsx'
import { useNotation } from '../narration/useNotation.ts'
import { useFeatureSlotContents } from '../slots.tsx'
import { NodeMenusInStackLayerContext } from '../stage/stackLayerContext.ts'
import { useIsMoveOffered } from '../stage/useIsMoveOffered.ts'
import { InFlightMessageList } from './InFlightMessageList.tsx'
import styles from './NodeInspector.module.css'

/**
 * The sidebar pane for the selected node in every lab. Shows the node's actions, its state and the messages in flight.
 */
export function NodeInspector({
  address,
  tone,
  title,
  statusText,
  actions: ownActions,
  below,
  children,
}: {
  address: Address
  /** The style of the node's chip. By default, it shows only whether the node is up. */
  tone?: NodeChipStyle
  /** The heading, which says what kind of node this is. */
  title?: string
  /** A few words about the node's current activity. */
  statusText?: string
  /** The most common items of the node's menu, shown as buttons. */
  actions: readonly MenuItem[]
  /** Additional content below the fields. */
  below?: ReactNode
  /** The node's `InspectorField` elements. */
  children?: ReactNode
}) {
  const actions = (use(NodeMenusInStackLayerContext)?.menuOf(address) ?? ownActions).filter(useIsMoveOffered())
  const chosen = useChosenNode()
  const { formatNode } = useNotation()
  const isUp = useSession(({ opened }) => opened?.frame.status(address) === 'up')
  return (
    <section
      className={`${styles.pane} ${styles.node}`}
      aria-label={`Node ${formatNode(address)}`}
      data-inspected={address}
    >
      <header className={styles.head}>
        <NodeChip address={address} tone={tone ?? (isUp ? 'plain' : 'down')} selected={address === chosen} />
        {title && <h2>{title}</h2>}
        {statusText && <span className={styles.statusText}>{statusText}</span>}
        <span className={styles.actions}>
          {actions.map((item) => (
            <Button key={item.label} title={item.hint} disabled={item.disabled} onClick={() => item.run()}>
              {item.label}
            </Button>
          ))}
        </span>
      </header>
      <dl className={styles.fields}>
        {children}
        <InspectorField title="In flight" name="flying">
          <InFlightMessageList />
        </InspectorField>
      </dl>
      {below}
    </section>
  )
}

/** Heights of the inspector's header and of one field, in pixels. Must match the style sheet. */
const HEIGHT = { head: 34, field: 28 } as const

interface EmptyInspectorProps {
  hint: string
  fields?: number
}

/**
 * The inspector when no node is selected. It reserves the height of `fields` rows, so that selecting a node does not
 * shift the panes below.
 */
export function EmptyInspector({ hint, fields = 0 }: EmptyInspectorProps) {
  return (
    <section
      className={`${styles.pane} ${styles.node}`}
      aria-label="Inspector"
      style={{ minHeight: HEIGHT.head + fields * HEIGHT.field }}
    >
      <p className={styles.hint}>{hint}</p>
    </section>
  )
}

interface InspectorFieldProps {
  title: string
  name: string
  hint?: string
  /** Whether the value wraps onto the next line in a narrow sidebar. */
  wraps?: boolean
  children: ReactNode
}

/** One field of a node's state. `name` is the field's key in the state object. */
export function InspectorField({ title, name, hint, wraps = false, children }: InspectorFieldProps) {
  const [onFieldClick] = useFeatureSlotContents('onFieldClick')
  return (
    <>
      {name === 'flying' || onFieldClick === undefined ? (
        <dt>{title}</dt>
      ) : (
        // biome-ignore lint/a11y/useKeyWithClickEvents: keyboard users reach these values in the "Why?" panel
        <dt
          className={styles.asks}
          title="Click to see why this field has this value"
          onClick={({ currentTarget }) =>
            onFieldClick(currentTarget.closest<HTMLElement>('[data-inspected]')?.dataset.inspected, name)
          }
        >
          {title}
        </dt>
      )}
      <dd data-field={name} title={hint} className={wraps ? styles.list : undefined}>
        {children}
      </dd>
    </>
  )
}
