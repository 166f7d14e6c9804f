import { compressForUrl } from '../../../src/store/url/urlCompression.ts'

// Scenarios whose names and texts are as long as the format allows, in Latin, Arabic and Hebrew script.

const LONG_WORD = 'Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamte'.slice(0, 60)
const LONG_URL = 'https://example.org/a/rather/long/address?with=parameters#and-a-part'
const ARABIC = 'مفتاح طويل'
/** Names in a quorum scenario have at most 24 characters. */
const HEBREW = { client: 'לקוחותינוהיקריםמכולםתמיד', replica: 'שרת־הנתונים־הראשי־בחיפה', key: 'מפתח־ארוך' }

const chord = {
  lab: 'chord',
  title: `${ARABIC} (50)`,
  summary: LONG_URL,
  config: { bits: 6, nodes: [4, 8, 15, 20, 32], keys: { 6: ARABIC, 14: LONG_WORD, 30: LONG_URL } },
  actions: [
    { do: 'get', from: 32, key: 14 },
    { do: 'put', from: 4, key: 18, value: `${ARABIC} = ${ARABIC}` },
    { do: 'get', from: 32, key: 18 },
  ],
}

const quorum = {
  lab: 'quorum',
  title: LONG_WORD,
  summary: ARABIC,
  config: {
    nodes: ['N1', HEBREW.replica, 'a-replica-with-24-letter', 'N4'],
    n: 3,
    w: 2,
    r: 2,
  },
  actions: [
    { do: 'put', client: HEBREW.client, key: HEBREW.key, value: 'ערך ארוך מאוד (1)' },
    { do: 'put', client: 'a-client-of-24-letters-x', key: 'a-key-of-24-letters-xxxx', value: LONG_WORD },
    { do: 'get', client: HEBREW.client, key: 'a-key-of-24-letters-xxxx' },
    { do: 'get', client: 'c', key: HEBREW.key },
  ],
}

const mesos = {
  lab: 'mesos',
  title: 'Names of 24 letters',
  summary: LONG_WORD,
  config: {
    agents: [
      { name: 'an-agent-of-24-letters-a', cpus: 8, mem_gb: 8, rack: 'a-rack-of-24-letters-xxx' },
      { name: 'WWWWWWWWWWWWWWWWWWWWWWWW', cpus: 8, mem_gb: 8 },
      { name: 'S3', cpus: 8, mem_gb: 8 },
    ],
    frameworks: [
      {
        name: 'MMMMMMMMMMMMMMMMMMMMMMMM',
        role: 'a-role-of-24-letters-xxx',
        tasks: [
          {
            name: 'a-task-of-24-letters-xxx',
            job: 'a-job-of-24-letters-xxxx',
            cpus: 2,
            mem_gb: 2,
            duration_s: 9,
          },
        ],
      },
      {
        name: 'a-framework-of-24-letter',
        tasks: [{ name: 'WWWWWWWWWWWWWWWWWWWWWWWW', cpus: 4, mem_gb: 1, duration_s: 9, prefers: ['S3'] }],
      },
    ],
  },
  actions: [],
}

const mapreduce = {
  lab: 'mapreduce',
  title: 'ספירת מילים',
  summary: ARABIC,
  config: {
    input: {
      files: [
        { name: 'arabic.txt', text: `الوردة هي الوردة هي الوردة ${LONG_WORD}` },
        { name: 'hebrew.txt', text: `ורד הוא ורד הוא ורד ${LONG_URL} ${LONG_WORD}` },
      ],
    },
    reducers: 2,
    workers: 4,
  },
  actions: [{ do: 'submit' }],
}

/** For each scenario, the steps that display the most text, and a function that returns the URL of a step. */
export const longTextScenarios = [
  { scenario: chord, steps: [9, 16] },
  { scenario: quorum, steps: [12, 28] },
  { scenario: mesos, steps: [12, 20, 30] },
  { scenario: mapreduce, steps: [30, 71] },
].map(({ scenario, steps }) => ({
  lab: scenario.lab,
  steps,
  at: (step: number) =>
    `#/${scenario.lab}/~${compressForUrl({ v: 2, scenario: { schema: 'clusterscope/1', ...scenario } })}/${step}`,
}))
