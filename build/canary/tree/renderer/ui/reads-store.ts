// Deliberate violation: a UI component imports the store.
import { store } from '../store/store.ts';

export const imported = store;
