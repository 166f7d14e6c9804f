import { type ReactNode, use } from 'react'
import type { Address } from '../engine/kernel/role.ts'
import { useView } from '../store/view.ts'
import { Button } from './Button.tsx'
import { InFlight } from './InFlight.tsx'
import styles from './Inspector.module.css'
import { InLayer } from './inLayer.ts'
import type { MenuItem } from './Menu.tsx'
import { NodeId, type NodeTone } from './NodeId.tsx'
import { askAboutField } from './why/askAbout.ts'

/** The state of the selected node, in the rail of every lab: what can be done to it, its fields, what is in flight. */
export function Inspector({
  address,
  tone,
  title,
  words,
  actions: own,
  narrow,
  below,
  children,
}: {
  address: Address
  tone: NodeTone
  /** What it is. */
  title?: string
  /** What it does, in a few words. */
  words?: string
  /** The most usual items of its menu. */
  actions: readonly MenuItem[]
  /** What the stage has no room for on a small screen: the lab's actions. Under the fields, which stay in sight. */
  narrow?: ReactNode
  /** More about the node, under its fields. */
  below?: ReactNode
  /** Its fields. */
  children?: ReactNode
}) {
  const actions = use(InLayer)?.menuOf(address) ?? own
  const chosen = useView((view) => view.selected)
  return (
    <section className={`${styles.pane} ${styles.node}`} aria-label={`Node ${address}`} data-inspected={address}>
      <header className={styles.head}>
        <NodeId address={address} tone={tone} selected={address === chosen} />
        {title && <h2>{title}</h2>}
        {words && <span className={styles.words}>{words}</span>}
        <span className={styles.actions}>
          {actions.map((item) => (
            <Button key={item.label} title={item.hint} disabled={item.disabled ?? false} onClick={() => item.run()}>
              {item.label}
            </Button>
          ))}
        </span>
      </header>
      <dl className={styles.fields}>
        {children}
        <Field title="In flight" name="flying">
          <InFlight />
        </Field>
      </dl>
      {below}
      {narrow && <div className={styles.narrow}>{narrow}</div>}
    </section>
  )
}

/** Heights of the head of an inspector and of one of its fields, in pixels, as the style sheet has them. */
const HEIGHT = { head: 34, field: 28 } as const

/** The inspector without a node. It takes the room of `fields`, so that the first node moves nothing under it. */
export function EmptyInspector({ hint, narrow, fields = 0 }: { hint: string; narrow?: ReactNode; fields?: number }) {
  return (
    <section
      className={`${styles.pane} ${styles.node}`}
      aria-label="Inspector"
      style={{ minHeight: HEIGHT.head + fields * HEIGHT.field }}
    >
      <p className={styles.hint}>{hint}</p>
      {narrow && <div className={styles.narrow}>{narrow}</div>}
    </section>
  )
}

/** One field of a node's state. `name` is what it is called in the state. */
export function Field({
  title,
  name,
  hint,
  wraps = false,
  children,
}: {
  title: string
  name: string
  hint?: string
  /** In a narrow rail it goes on in the next line. */
  wraps?: boolean
  children: ReactNode
}) {
  return (
    <>
      {name === 'flying' ? (
        <dt>{title}</dt>
      ) : (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard has the values in the pane of "Why?"
        <dt
          className={styles.asks}
          title="Click to see why this field has this value"
          onClick={({ currentTarget }) =>
            askAboutField(currentTarget.closest<HTMLElement>('[data-inspected]')?.dataset.inspected, name)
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
