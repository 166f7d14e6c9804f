import styles from './DiskLossAndPartitionExplanations.module.css'
import type { QuorumSystemParameters } from './metrics.ts'

const LOST_DISK_EXAMPLES = [
  { label: 'N = 3, W = R = 2, one lost disk', n: 3, w: 2, r: 2, lost: 1, chance: '1/3', scenario: 'quorum-lost-copy' },
  {
    label: 'N = 5, W = 4, R = 3, one lost disk',
    n: 5,
    w: 4,
    r: 3,
    lost: 1,
    chance: '0',
    scenario: 'quorum-lost-copy-overlap',
  },
  { label: 'N = 5, W = 4, R = 3, two lost disks', n: 5, w: 4, r: 3, lost: 2, chance: '1/10' },
]

/** Explains how lost disks and network partitions affect quorums, with examples and links to scenarios. */
export function DiskLossAndPartitionExplanations({ onTry }: { onTry(sizes: Partial<QuorumSystemParameters>): void }) {
  return (
    <div className={styles.why}>
      <section aria-labelledby="why-more">
        <h2 id="why-more">Why use W + R &gt; N + 1?</h2>
        <p>
          With W + R = N + 1, a read quorum and a write quorum may share only one replica. If that replica loses its
          data, for example in a disk failure, the read is stale even though the quorums overlap. Each extra replica in
          the overlap tolerates one more lost disk: with k lost disks and correct clocks, no read is stale as long as k
          &lt; W + R − N. The cost is that operations wait for more replicas and tolerate fewer crashes.
        </p>
        <ul>
          {LOST_DISK_EXAMPLES.map(({ label, chance, scenario, ...sizes }) => (
            <li key={label}>
              <button type="button" onClick={() => onTry(sizes)}>
                {label}
              </button>
              <span>{`P(stale) = ${chance}`}</span>
              {scenario && <a href={`#/quorum/${scenario}`}>Open the scenario</a>}
            </li>
          ))}
        </ul>
      </section>
      <section aria-labelledby="why-cut">
        <h2 id="why-cut">What happens during a network partition? (CAP)</h2>
        <p>
          During a partition, a client reaches only the replicas on its own side. If they are too few for a quorum, the
          system must choose between consistency and availability. Rejecting the operation keeps the data consistent, so
          a unit in stock is never sold twice. Responding anyway keeps the service available, but a view count may be
          stale. With W + R &gt; N, one side cannot have a write quorum while the other has a read quorum. With W + R ≤
          N this can happen, and the reads then miss the writes.
        </p>
        <ul>
          <li>
            <a href="#/quorum/quorum-cap-stock">CAP: consistency for units in stock</a>
          </li>
          <li>
            <a href="#/quorum/quorum-cap-views">CAP: availability for video views</a>
          </li>
        </ul>
      </section>
    </div>
  )
}
