import fc from 'fast-check'
import { loadAllProtocols } from '../../src/protocols/registry.ts'
import { connectStores } from '../../src/store/connectStores.ts'

// A fixed seed gives the same cases in every run, so a failure reproduces on every machine. Set FUZZ_SEED to try other
// cases.
fc.configureGlobal({ seed: Number(process.env.FUZZ_SEED ?? 20171120) })

// Tests may read scenarios of any lab.
await loadAllProtocols()

connectStores()
