import type { LegendEntry } from '../lab.ts'

/** The legend entries for resources, executors, offers and frameworks. */
export const mesosLegend: readonly LegendEntry[] = [
  {
    drawing: (
      <>
        <rect x="1" y="9" width="13" height="13" rx="3" fill="var(--cat-3)" />
        <rect x="17" y="9" width="13" height="13" rx="3" fill="none" stroke="var(--cat-3)" strokeDasharray="3 2" />
        <rect x="33" y="9" width="13" height="13" rx="3" fill="var(--msg-tint)" stroke="var(--msg)" />
        <rect x="49" y="9" width="13" height="13" rx="3" fill="var(--sunken)" />
      </>
    ),
    name: 'Cells',
    meaning:
      'One cell is 1 CPU or 1 GB. A filled cell runs a task, and a dashed cell waits for a task. A pale blue cell with an outline is on offer. A gray cell is free, and is not on offer or has been declined.',
  },
  {
    drawing: (
      <>
        <rect x="6" y="6" width="52" height="20" rx="6" fill="var(--cat-3-tint)" />
        <rect x="36" y="9" width="19" height="14" rx="5" fill="var(--cat-3-ink)" />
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
    meaning: 'A resource offer. It travels to a framework, which marks its choice on it, and returns to the master.',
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
