/** One own question of each kind, by its ID, as in a file. */
export const OWN_QUESTIONS = {
  hops: {
    claim: 'How many hops does a lookup take among 1,024 nodes?',
    entry: { kind: 'number', correct: 5, tolerance: 0.5, unit: 'hops', explanation: 'Half of the 10 bits are set.' },
  },
  path: { claim: 'Give the lookup path of key 1 from node 2.', entry: { kind: 'list', correct: [2, 14, 2] } },
  moved: { claim: 'Which of the keys 3, 6, 7 and 8 move?', entry: { kind: 'set', correct: [6, 7] } },
  name: {
    claim: 'Which data structure speeds up a lookup?',
    entry: { kind: 'text', correct: ['finger table', 'routing table'] },
  },
  explain: {
    claim: 'Explain how keys are assigned.',
    entry: { kind: 'written', correct: 'Each key belongs to its successor on the ring.' },
  },
  faults: {
    claim: 'Which of these are faults?',
    select_all: true,
    choices: [
      { text: 'Crash', correct: true, explanation: 'A node stops.', earlier_texts: ['Node failure'] },
      { text: 'Partition', correct: true, explanation: 'Messages are lost.' },
      { text: 'Lookup', explanation: 'A lookup is a request.' },
    ],
  },
} as const

/** Returns the file of an assignment, or of a lecture, that has one stop for each question. */
export const formatOwnQuestions = (
  questions: Readonly<Record<string, object>> = OWN_QUESTIONS,
  fields: object = { assignment: {} },
): string =>
  JSON.stringify({
    schema: 'clusterscope-lecture/1',
    id: 'own-questions',
    title: 'Own questions',
    ...fields,
    sections: [
      {
        title: 'Chord',
        stops: Object.entries(questions).map(([id, question]) => ({
          title: `Question ${id}`,
          text: true,
          beats: [{ id, ...question }],
        })),
      },
    ],
  })
