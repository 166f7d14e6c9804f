import type { LegendEntry } from '../lab.ts'

/** The legend entries for resources, executors, offers and frameworks. */
export const mesosLegend: readonly LegendEntry[] = [
  {
    drawing: (
      <>
        <rect x="20" y="2" width="24" height="28" rx="2" fill="var(--paper)" stroke="var(--ink-2)" />
        <rect
          x="22.5"
          y="4.5"
          width="19"
          height="10"
          fill="var(--msg-tint)"
          stroke="var(--msg)"
          strokeDasharray="3 2"
        />
        <rect x="21" y="18" width="22" height="11" fill="var(--cat-1)" />
      </>
    ),
    name: 'Bars',
    meaning:
      'The two bars show an agent’s CPUs and memory. Tasks fill a bar from the bottom. A dashed part is offered to a framework, and an empty part is free.',
  },
  {
    drawing: (
      <>
        <rect x="6" y="6" width="52" height="20" rx="4" fill="var(--paper)" stroke="var(--ink-3)" />
        <rect x="7" y="7" width="6" height="18" rx="3" fill="var(--cat-1)" />
      </>
    ),
    name: 'Executor',
    meaning: 'The process that runs one framework’s tasks on an agent',
  },
  {
    drawing: (
      <path
        d="M8 4H56V12A4 4 0 0 0 56 20V28H8V20A4 4 0 0 0 8 12Z"
        fill="var(--paper)"
        stroke="var(--msg)"
        strokeWidth="2"
      />
    ),
    name: 'Ticket',
    meaning: 'A resource offer from the master to a framework',
  },
  {
    drawing: (
      <>
        <rect x="6" y="8" width="16" height="16" rx="2" fill="var(--cat-1)" />
        <rect x="26" y="8" width="16" height="16" rx="2" fill="url(#pattern-cat-2)" />
        <rect x="46" y="8" width="16" height="16" rx="2" fill="url(#pattern-cat-3)" />
      </>
    ),
    name: 'Fill patterns',
    meaning: 'Each framework has its own pattern, which also marks its tasks',
  },
]
