import { InvariantStatusIcon } from '../../../ui/PropertyIcon.tsx'
import type { Place } from './address.ts'
import styles from './Outcomes.module.css'
import { panelOf } from './picture.ts'
import { ENDINGS, type Stories } from './runs.ts'
import { consequenceOf, copiesText, ENTRY, fateOf } from './words.ts'

/**
 * The table of outcomes. The timing of a crash, not the current-term rule, decides between (d) and (e), so there are
 * four outcomes.
 */
export function Outcomes({ stories, place }: { stories: Stories; place: Place }) {
  const c = panelOf(stories.in, 'c')
  return (
    <div className={styles.outcomes}>
      <h2 data-aside>
        In panel (c), {ENTRY} is on {copiesText(c)} servers. Is it committed?
      </h2>
      <table aria-label="The four outcomes">
        <thead>
          <tr>
            <td />
            <th scope="col">
              <b>d</b> {c.leader} crashes first
            </th>
            <th scope="col">
              <b>e</b> {c.leader} replicates first
            </th>
          </tr>
        </thead>
        <tbody>
          {(['in', 'out'] as const).map((line) => (
            <tr key={line}>
              <th scope="row">
                <b>{line === 'in' ? 'With' : 'Without'} the rule</b>{' '}
                <span data-aside>
                  {panelOf(stories[line], 'c').wasCommitted ? 'committed in (c)' : 'not committed in (c)'}
                </span>
              </th>
              {ENDINGS.map((ending) => {
                const panel = panelOf(stories[line], ending)
                return (
                  <td key={ending}>
                    <a
                      href={stories[line][ending].link}
                      data-lost={panel.isLost}
                      aria-current={line === place.line && ending === place.part}
                    >
                      <InvariantStatusIcon state={panel.isLost ? 'violated' : 'holds'} />
                      <b>{fateOf(panel)}</b> <span>{consequenceOf(stories[line], ending)}</span>
                    </a>
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p data-aside>Select an outcome to step through it, starting from panel (c).</p>
    </div>
  )
}
