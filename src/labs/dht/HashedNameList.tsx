import { NodeChip } from '../../ui/narration/NodeChip.tsx'
import pane from '../../ui/panes/NodeInspector.module.css'
import { InspectorField } from '../../ui/panes/NodeInspector.tsx'
import styles from './HashedNameList.module.css'
import { useHashedNames } from './hashedNames.ts'

/** The inspector lists at most this many names. The command-line tool prints all of them. */
const MAX_LISTED_NAMES = 200

/** Lists the identifier that each name hashes to, because the figure and narration use only identifiers. */
export function HashedNameList() {
  const names = useHashedNames()
  if (names.length === 0) return null
  return (
    <InspectorField
      title="Hashed names"
      name="names"
      hint="The nodes and keys that have names, with their identifiers. An identifier is the first bits of the SHA-1 hash of the name."
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a list that scrolls must be reached by keyboard */}
      <ul tabIndex={0} className={styles.names} aria-label="Names">
        {names.slice(0, MAX_LISTED_NAMES).map(({ kind, name, identifier }) => (
          <li key={`${kind} ${name}`} data-named={`${kind} ${identifier}`}>
            <bdi>{name}</bdi>
            <span aria-hidden="true"> → </span>
            <span className="visually-hidden"> hashes to {kind} </span>
            {kind === 'node' ? <NodeChip address={identifier} /> : <span className={pane.key}>{identifier}</span>}
          </li>
        ))}
        {names.length > MAX_LISTED_NAMES && <li>and {names.length - MAX_LISTED_NAMES} more</li>}
      </ul>
    </InspectorField>
  )
}
