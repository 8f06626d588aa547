import { control } from '../hosts/control.ts';

export const changed = control;
